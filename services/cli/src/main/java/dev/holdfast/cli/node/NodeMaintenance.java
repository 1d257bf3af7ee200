package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.cli.verb.Force;
import dev.holdfast.cli.verb.RunsOnNode;
import dev.holdfast.core.message.OperatorCommand.BeginMaintenance;
import dev.holdfast.core.message.OperatorCommand.EndMaintenance;
import dev.holdfast.view.cost.Plan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Begins or ends a node's maintenance. */
@Command(
        name = "maintenance",
        description = {
            "Turn maintenance mode of a node on or off.",
            "In maintenance mode all guests move off the node. It accepts no guests, even after a restart, until you turn the mode off.",
        },
        footer = {
            "  ./holdfast node maintenance on a",
            "  ./holdfast node maintenance off a",
        })
final class NodeMaintenance extends ChangingVerb implements RunsOnNode {

    /** Whether it begins or ends. */
    enum Switch {
        ON,
        OFF
    }

    @Parameters(index = "0", paramLabel = "on|off", description = "Whether to start or end maintenance.")
    private Switch to;

    @Parameters(index = "1", paramLabel = "NODE", description = "The node.")
    private String node;

    @Mixin
    private Force force;

    @Override
    public Integer call() {
        knownNode(node);
        return ask(change, context -> {
            if (to == Switch.ON) {
                costs().require(context.access(), Plan.of(new BeginMaintenance(node)), force, change);
            }
            return context.operator().ask(to == Switch.ON ? new BeginMaintenance(node) : new EndMaintenance(node));
        });
    }
}
