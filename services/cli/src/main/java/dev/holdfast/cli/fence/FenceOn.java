package dev.holdfast.cli.fence;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.operations.fence.PowerSwitching;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Switches a node on by hand. */
@Command(
        name = "on",
        description = {
            "Switch the power of a node on.",
            "After a cut, this waits until no fence agent can switch the node off any more.",
        },
        footer = {
            "  ./holdfast fence on a",
        })
public final class FenceOn extends ChangingVerb {

    @Parameters(paramLabel = "NODE", description = "The node to switch on.")
    private String node;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            defaultValue = "10m",
            description = "How long to wait for the result. The cluster goes on after that. Default: ${DEFAULT-VALUE}")
    private Duration wait;

    @Override
    public Integer call() {
        knownNode(node);
        return operate(change, context -> PowerResult.show(new PowerSwitching(context, node, wait).on(), screen()));
    }
}
