package dev.holdfast.cli.node;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.core.message.OperatorCommand;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A person gives up a node that runs on promises. */
@NullMarked
@Command(
        name = "end-promises",
        description = {
            "Give up a node that runs on promises, so that its guests start elsewhere.",
            "A node that sends no heartbeats keeps its guests while they serve, but nothing replicates them. This ends them. "
                    + "They lose what they have written since their last replica, and the answer says how much. The node is "
                    + "fenced after the usual time, unless it sends a heartbeat first.",
        },
        footer = "  ./holdfast fence end-promises a --why 'Java does not start'")
final class FenceEndPromises extends ChangingVerb {

    @Parameters(paramLabel = "NODE", description = "The node that sends no heartbeats.")
    private String node = "";

    @Option(names = "--force", description = "Go on even if a guest that serves would then wait for a person.")
    private boolean force;

    @Override
    public Integer call() {
        knownNode(node);
        return ask(
                change, context -> context.operator().askAsThingsStand(new OperatorCommand.EndPromises(node, force)));
    }
}
