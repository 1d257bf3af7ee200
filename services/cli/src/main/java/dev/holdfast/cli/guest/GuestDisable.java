package dev.holdfast.cli.guest;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.guest.FollowedRun;
import dev.holdfast.operations.request.Operator;
import picocli.CommandLine.Command;

/** Wants a guest stopped, whatever it is in. */
@Command(
        name = "disable",
        description = "Stop a guest and clear its error, pending move or wait.",
        footer = "  ./holdfast guest disable shop-db")
final class GuestDisable extends FollowedChange {

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        return operator.ask(new OperatorCommand.RequestDisable(guest));
    }

    @Override
    String await(FollowedRun run) {
        return run.awaitStop();
    }
}
