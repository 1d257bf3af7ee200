package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.GuestChange;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.read.ClusterAccess;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Moves a guest without loss. */
@Command(
        name = "switchover",
        description = "Move a running guest to another node without data loss.",
        footer = "  ./holdfast guest switchover shop-db --to b")
final class GuestSwitchover extends GuestChange {

    @Option(names = "--to", paramLabel = "NODE", description = "Target node. Default: the best node that has a replica")
    private String to;

    @Override
    protected void weigh(ClusterAccess access, String guest) {
        costs().warn(access, Plan.of(request(guest)));
    }

    @Override
    protected Operator.Answer ask(Operator operator, String guest) {
        return operator.ask(request(guest));
    }

    private OperatorCommand.Switchover request(String guest) {
        return new OperatorCommand.Switchover(guest, to == null ? null : knownNode(to));
    }
}
