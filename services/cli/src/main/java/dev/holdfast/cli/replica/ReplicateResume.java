package dev.holdfast.cli.replica;

import dev.holdfast.cli.verb.GuestChange;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.view.read.Operator;
import picocli.CommandLine.Command;

/** Has a guest copied again. */
@Command(name = "resume", description = "Copy a guest again: once at once, then as its specification says.")
final class ReplicateResume extends GuestChange {

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        return operator.ask(new OperatorCommand.ResumeReplication(guest));
    }
}
