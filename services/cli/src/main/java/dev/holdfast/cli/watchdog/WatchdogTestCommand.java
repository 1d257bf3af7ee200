package dev.holdfast.cli.watchdog;

import dev.holdfast.cli.verb.ChangingVerb;
import dev.holdfast.cli.verb.Force;
import dev.holdfast.core.message.OperatorCommand.TestWatchdog;
import dev.holdfast.core.text.PlainText;
import dev.holdfast.operations.fence.WatchdogTesting;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.output.Fields;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Asks for the test of a watchdog device, and follows it to its end. */
@Command(
        name = "test",
        description = {
            "Let the watchdog device reset a node, and check that it is in time.",
            "The guests move to other nodes first. Then the host is reset without a shutdown. When it is back, it takes guests "
                    + "again. Run this on another host. The test goes on if you interrupt the command, and 'doctor' shows the result.",
        },
        footer = "  ./holdfast watchdog test a")
final class WatchdogTestCommand extends ChangingVerb {

    @Parameters(paramLabel = "NODE", description = "The node.")
    private String node;

    @Option(
            names = "--within",
            paramLabel = "DURATION",
            defaultValue = "50m",
            description = "How long to wait for the result. Default: ${DEFAULT-VALUE}")
    private Duration within;

    @Mixin
    private Force force;

    @Override
    public Integer call() {
        knownNode(node);
        return operate(change, context -> {
            costs().require(context.access(), Plan.of(new TestWatchdog(node)), force, change);
            WatchdogTesting.Result result = new WatchdogTesting(context, node).run(within);
            String verdict = result.passed() ? "passed" : result.isJudged() ? "refused" : "no result";
            screen().result(
                            PlainText.line("watchdog of " + node + ": " + verdict + ": " + result.text()),
                            Fields.of("node", node)
                                    .and("device", result.device())
                                    .and("verdict", verdict)
                                    .and("result", result.text()));
            return result.passed() ? ExitCode.OK : ExitCode.FAILED;
        });
    }
}
