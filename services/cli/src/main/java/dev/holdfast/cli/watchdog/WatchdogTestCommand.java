package dev.holdfast.cli.watchdog;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.DurationOption;
import dev.holdfast.cli.verb.Force;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.guard.WatchdogState;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.message.OperatorCommand.TestWatchdog;
import dev.holdfast.core.message.PlainText;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.PresentState;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Asks for the test of a watchdog device, and follows it to its end. */
@Command(
        name = "test",
        description = {
            "Let the watchdog device reset a node, and check that it is in time.",
            "The guests move to other nodes first. Then the machine is reset without a shutdown. When it is back, it takes guests "
                    + "again. Run this on another machine. The test goes on if you interrupt the command, and 'doctor' shows the result.",
        },
        footerHeading = "%nExamples:%n",
        footer = "  ./holdfast watchdog test a")
final class WatchdogTestCommand extends Verb {

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    @Parameters(paramLabel = "NODE", description = "The node.")
    private String node;

    @Option(
            names = "--within",
            paramLabel = "DURATION",
            defaultValue = "50m",
            converter = DurationOption.class,
            description = "How long to wait for the result. Default: ${DEFAULT-VALUE}")
    private Duration within;

    @Mixin
    private Force force;

    @Mixin
    private Change change;

    private String shown;
    private WatchdogState outcome;

    @Override
    public Integer call() {
        knownNode(node);
        try (ClusterAccess access = access()) {
            costs().require(access, Plan.of(new TestWatchdog(node)), force, change);
            Operator.Answer answer = change.operator(access).ask(new TestWatchdog(node));
            if (!answer.accepted()) {
                return Change.show(screen(), answer);
            }
            say(answer.text());
            if (!Waiting.until(
                    () -> look(access)
                            .filter(state -> isOver(state, answer.id()))
                            .isPresent(),
                    within,
                    BETWEEN_LOOKS)) {
                throw Failure.noAnswer("the test of " + node + " has no result after " + DurationText.of(within)
                        + ". It goes on, and './holdfast doctor' will show the result");
            }
            return report();
        }
    }

    /** The reset may take the log's leader along. Nothing is known until the log has moved. */
    private Optional<ClusterState> look(ClusterAccess access) {
        try {
            return new StateReader(access).read().map(PresentState::state);
        } catch (Failure failure) {
            if (failure.exitCode() != ExitCode.NO_ANSWER) {
                throw failure;
            }
            say("waiting for the log to answer");
            return Optional.empty();
        }
    }

    private boolean isOver(ClusterState state, String commandId) {
        NodeState tested = state.node(node);
        WatchdogState watchdog = tested.watchdog() == null ? WatchdogState.NONE : tested.watchdog();
        if (commandId.equals(watchdog.ended())) {
            outcome = watchdog;
        } else if (watchdog.trial() != null && !watchdog.trial().ordered()) {
            say(node + ": guests that still have to move: "
                    + state.guestsOn(node).size());
        } else if (watchdog.trial() != null) {
            say(node
                    + (tested.isLive()
                            ? " runs no guests and stops feeding the device"
                            : " is silent; waiting for it to boot"));
        }
        return outcome != null;
    }

    private int report() {
        boolean judged = outcome.abandoned() == null;
        boolean passed = judged && outcome.verdict().passed();
        String result = judged ? outcome.verdict().result() : outcome.abandoned();
        String verdict = passed ? "passed" : judged ? "refused" : "no result";
        screen().result(
                        PlainText.line("watchdog of " + node + ": " + verdict + ": " + result),
                        Fields.of("node", node)
                                .and("device", judged ? outcome.verdict().device() : null)
                                .and("verdict", verdict)
                                .and("result", result));
        return passed ? ExitCode.OK : ExitCode.FAILED;
    }

    private void say(String line) {
        if (!line.equals(shown)) {
            shown = line;
            screen().progress(PlainText.line(line));
        }
    }
}
