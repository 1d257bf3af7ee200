package dev.holdfast.cli.replica;

import dev.holdfast.cli.verb.GuestChange;
import dev.holdfast.cli.verb.RunsOnNode;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.request.Operator;
import picocli.CommandLine.Command;

/** Has a guest copied again. */
@Command(
        name = "resume",
        description = {
            "Resume the replication of a guest.",
            "Replicates the guest at once, then at its normal interval.",
        },
        footer = "  ./holdfast replicate resume shop-db")
final class ReplicateResume extends GuestChange implements RunsOnNode {

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        return operator.ask(new OperatorCommand.ResumeReplication(guest));
    }
}
