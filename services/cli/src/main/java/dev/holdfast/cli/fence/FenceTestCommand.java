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

/** The real test of a level. */
@Command(
        name = "test",
        description = {
            "Test a fence level by cutting the power of a node.",
            "Moves the guests away, cuts the power, sees the node fall silent, switches it on and waits until it joins.",
            "A level is used only once it is tested. Every voter must be live.",
        },
        footer = {
            "  ./holdfast fence test a",
            "  ./holdfast fence test a --level pdu",
        })
public final class FenceTestCommand extends ChangingVerb {

    @Parameters(paramLabel = "NODE", description = "The node that loses its power.")
    private String node;

    @Option(names = "--level", paramLabel = "NAME", description = "The level to test. Default: the node's first")
    private String level;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            defaultValue = "30m",
            description = "How long to wait for the result. The cluster goes on after that. Default: ${DEFAULT-VALUE}")
    private Duration wait;

    @Mixin
    private Force force;

    @Override
    public Integer call() {
        knownNode(node);
        return operate(change, context -> {
            FollowedPower.Result result = new PowerSwitching(context, node, wait)
                    .test(level, plan -> costs().require(context.access(), plan, force, change));
            return PowerResult.show(result, screen());
        });
    }
}
