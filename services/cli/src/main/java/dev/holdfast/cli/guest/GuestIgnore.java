package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.GuestChange;
import dev.holdfast.cli.verb.RunsOnNode;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.read.ClusterAccess;
import picocli.CommandLine.Command;

/** Wants nothing decided about a guest. */
@Command(
        name = "ignore",
        description = {
            "Stop managing a guest and leave it as it is.",
            "The cluster does not start, stop, move or recover it until you run 'guest start', 'guest stop' or 'guest disable'.",
        },
        footer = "  ./holdfast guest ignore shop-db --why 'manual repair'")
final class GuestIgnore extends GuestChange implements RunsOnNode {

    @Override
    protected void weigh(ClusterAccess access, String guest) {
        costs().warn(access, Plan.of(new OperatorCommand.RequestIgnore(guest)));
    }

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        return operator.ask(new OperatorCommand.RequestIgnore(guest));
    }
}
