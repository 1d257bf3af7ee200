package dev.holdfast.cli.replica;

import dev.holdfast.cli.verb.GuestChange;
import dev.holdfast.cli.verb.RunsOnNode;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.read.ClusterAccess;
import picocli.CommandLine.Command;

/** Has a guest copied no more. */
@Command(
        name = "pause",
        description = {
            "Pause the replication of a guest until 'replicate resume'.",
            "The pause also lasts through a failover. The longer it lasts, the more data a failover loses; 'status' warns about this. "
                    + "'replicate now' and the last transfer of a switchover still work.",
        },
        footer = "  ./holdfast replicate pause shop-db --why 'bulk load'")
final class ReplicatePause extends GuestChange implements RunsOnNode {

    @Override
    protected void weigh(ClusterAccess access, String guest) {
        costs().warn(access, Plan.of(new OperatorCommand.PauseReplication(guest)));
    }

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        return operator.ask(new OperatorCommand.PauseReplication(guest));
    }
}
