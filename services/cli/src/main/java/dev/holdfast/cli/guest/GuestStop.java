package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.GuestChange;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.view.read.Operator;
import picocli.CommandLine.Command;

/** Wants a guest stopped. */
@Command(
        name = "stop",
        description = "Want a guest stopped. It stays declared, and its replicas stay.")
final class GuestStop extends GuestChange {

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        return operator.ask(new OperatorCommand.RequestStop(guest));
    }
}
