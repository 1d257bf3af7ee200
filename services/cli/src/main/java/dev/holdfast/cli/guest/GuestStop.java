package dev.holdfast.cli.guest;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.guest.FollowedRun;
import dev.holdfast.operations.request.Operator;
import picocli.CommandLine.Command;

/** Wants a guest stopped. */
@Command(
        name = "stop",
        description = {
            "Stop a guest.",
            "Its specification and its replicas are kept.",
        },
        footer = "  ./holdfast guest stop shop-db")
final class GuestStop extends FollowedChange {

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        return operator.ask(new OperatorCommand.RequestStop(guest));
    }

    @Override
    String await(FollowedRun run) {
        return run.awaitStop();
    }
}
