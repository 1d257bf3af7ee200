package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.view.Failure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** A person's word that a node is off. */
@Command(
        name = "confirm",
        description = {
            "Confirm that a node is powered off, so that its guests can start elsewhere.",
            "The node counts as fenced at once. Use this only if you have seen that it has no power. "
                    + "A node that is still on may write to data that its guests use.",
            "It is refused while the node sends heartbeats, or another guard hears its guard.",
        },
        footer = "  ./holdfast fence confirm a --why 'power cable pulled'")
final class FenceConfirm extends ChangingVerb {

    @Parameters(paramLabel = "NODE", description = "The node that is powered off.")
    private String node;

    @Override
    public Integer call() {
        knownNode(node);
        if (config().reach() instanceof Net && cluster().node(node).isOn()) {
            throw Failure.failed(node + " has running processes on this host, so it is not off");
        }
        return ask(change, context -> context.operator().askAsThingsStand(new OperatorCommand.ConfirmOff(node)));
    }
}
