package dev.holdfast.cli.guest;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.guest.FollowedRun;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.read.ClusterAccess;
import picocli.CommandLine.Command;

/** Wants a guest running. */
@Command(
        name = "start",
        description = "Start a guest and keep it running.",
        footer = "  ./holdfast guest start shop-db")
final class GuestStart extends FollowedChange {

    @Override
    protected void weigh(ClusterAccess access, String guest) {
        costs().warn(access, Plan.of(new OperatorCommand.RequestStart(guest)));
    }

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        return operator.ask(new OperatorCommand.RequestStart(guest));
    }

    @Override
    String await(FollowedRun run) {
        return run.awaitStart();
    }
}
