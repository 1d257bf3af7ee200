package dev.holdfast.cli.fence;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.cli.verb.Force;
import dev.holdfast.operations.fence.FollowedPower;
import dev.holdfast.operations.fence.PowerSwitching;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Cuts the power of a node by hand. */
@Command(
        name = "off",
        description = {
            "Cut the power of a node.",
            "Another node cuts it by a tested level. The node stays off until 'fence on'.",
            "Refused while guests may run there. To turn power fencing itself off, use 'fence unset'.",
        },
        footer = {
            "  ./holdfast fence off a --why 'it hangs'",
            "  ./holdfast fence off a --with-guests",
        })
public final class FenceOff extends ChangingVerb {

    @Parameters(paramLabel = "NODE", description = "The node that loses its power.")
    private String node;

    @Option(
            names = "--with-guests",
            description = "Also if guests run there. They fail over, and lose what was not replicated.")
    private boolean withGuests;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            defaultValue = "5m",
            description = "How long to wait for the result. The cluster goes on after that. Default: ${DEFAULT-VALUE}")
    private Duration wait;

    @Mixin
    private Force force;

    @Override
    public Integer call() {
        knownNode(node);
        return operate(change, context -> {
            FollowedPower.Result result = new PowerSwitching(context, node, wait)
                    .off(withGuests, plan -> costs().require(context.access(), plan, force, change));
            return PowerResult.show(result, screen());
        });
    }
}
