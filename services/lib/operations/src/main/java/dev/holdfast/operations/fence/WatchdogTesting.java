package dev.holdfast.operations.fence;

import dev.holdfast.core.guard.WatchdogState;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.message.OperatorCommand.TestWatchdog;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.text.PlainText;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.PresentState;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.util.Optional;

/** Has the watchdog device of a node reset it, and follows that test to its end. */
public final class WatchdogTesting {

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    private final OperationContext context;
    private final String node;
    private String shown;
    private WatchdogState outcome;

    /** How the test ended. One that was abandoned is not judged, and has no device. */
    public record Result(boolean isJudged, boolean passed, String device, String text) {}

    public WatchdogTesting(OperationContext context, String node) {
        this.context = context;
        this.node = node;
    }

    /** @throws Failure if there is no result within that time; the test goes on */
    public Result run(Duration within) {
        Operator.Answer answer = context.operator().ask(new TestWatchdog(node)).orRefused();
        say(answer.text());
        if (!Waiting.until(
                () -> look().filter(state -> isOver(state, answer.id())).isPresent(), within, BETWEEN_LOOKS)) {
            throw Failure.noAnswer("the test of " + node + " has no result after " + DurationText.of(within)
                    + ". It goes on, and './holdfast doctor' will show the result");
        }
        var verdict = outcome.verdict();
        return outcome.abandoned() == null
                ? new Result(true, verdict.passed(), verdict.device(), verdict.result())
                : new Result(false, false, null, outcome.abandoned());
    }

    /** The reset may take the log's leader along. Nothing is known until the log has moved. */
    private Optional<ClusterState> look() {
        try {
            return new StateReader(context.access()).read().map(PresentState::state);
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

    private void say(String line) {
        if (!line.equals(shown)) {
            shown = line;
            context.say(PlainText.line(line));
        }
    }
}
