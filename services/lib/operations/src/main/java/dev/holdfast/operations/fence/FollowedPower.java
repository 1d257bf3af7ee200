package dev.holdfast.operations.fence;

import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.fence.FenceTestStage;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.fence.PowerWords;
import dev.holdfast.view.output.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** What becomes of one request to test, cut or restore the power of a node. Only a decision ends it. */
public final class FollowedPower {

    /** After so long without news, a line says that the command still waits. */
    private static final Duration QUIET = Duration.ofSeconds(15);

    /** Steps that are kept for the result. */
    private static final int MOST_STEPS = 200;

    private final OperatorCommand.FenceRequest request;
    private final Operator.Answer answer;
    private final Consumer<String> progress;
    private final List<Step> steps = new ArrayList<>();
    private final Set<String> moving = new HashSet<>();
    private Duration saidAt = Duration.ZERO;
    private FenceTestStage stage;
    private String level;
    private Boolean succeeded;
    private String result;

    /** An event on the way, and how long after the request it came. */
    public record Step(String type, Duration after, String summary) {}

    /**
     * What has come of the request.
     *
     * @param answer says the result
     * @param succeeded null while the request stands
     * @param level the fence level that was used; null if that is not known
     */
    public record Result(Operator.Answer answer, Boolean succeeded, String level, Duration took, List<Step> steps) {}

    public FollowedPower(OperatorCommand.FenceRequest request, Operator.Answer answer, Consumer<String> progress) {
        this.request = request;
        this.answer = answer;
        this.progress = progress;
    }

    public boolean isOver() {
        return succeeded != null;
    }

    /** @param after since the request was accepted */
    public void take(Event event, Duration after) {
        if (isOver()) {
            return;
        }
        if (event instanceof NodeEvent about && about.node().equals(request.node())) {
            switch (request) {
                case OperatorCommand.TestFencing _ -> ofTest(about, after);
                case OperatorCommand.CutPower _ -> ofCut(about, after);
                default -> ofRestore(about, after);
            }
        } else if (stage == FenceTestStage.MOVING && event instanceof GuestEvent.MoveBegun move) {
            moving.add(move.guest());
            step(event, after);
        } else if (event instanceof GuestEvent.GuestRecovered recovered && moving.remove(recovered.guest())) {
            step(event, after);
        }
    }

    private void ofTest(NodeEvent event, Duration after) {
        switch (event) {
            case FenceEvent.FenceTestBegun begun
            when begun.commandId().equals(answer.id()) -> {
                level = begun.level();
                stage = FenceTestStage.MOVING;
            }
            case FenceEvent.FenceTestAdvanced advanced
            when advanced.commandId().equals(answer.id()) -> {
                stage = advanced.stage();
                step(event, after);
            }
            case FenceEvent.FenceTestEnded ended
            when ended.commandId().equals(answer.id()) ->
                end(ended.passed(), ended.passed() ? ended.result() : ended.summary());
            case FenceEvent.FencingWithdrawn _, NodeEvent.NodeJoined _ -> step(event, after);
            case FenceEvent.PowerRestored restored when !restored.on() -> step(event, after);
            default -> {}
        }
    }

    private void ofCut(NodeEvent event, Duration after) {
        switch (event) {
            case FenceEvent.FenceNode _, FenceEvent.FencingWithdrawn _ -> step(event, after);
            case FenceEvent.PowerReadOff off -> {
                level = off.level();
                end(
                        true,
                        off.summary() + " in " + Span.of(off.took()) + ". It stays off until: ./holdfast fence on "
                                + off.node());
            }
            case FenceEvent.PowerLeftOff left ->
                end(
                        false,
                        "the power of " + left.node() + " was not read as off: " + left.reason()
                                + ". An outlet may be off all the same; './holdfast fence on " + left.node()
                                + "' switches all on");
            default -> {}
        }
    }

    private void ofRestore(NodeEvent event, Duration after) {
        switch (event) {
            case FenceEvent.PowerRestored restored
            when restored.on() ->
                end(
                        true,
                        restored.node() + " is switched on by " + restored.by()
                                + ". See it join with: ./holdfast status");
            case FenceEvent.PowerOnNode _, FenceEvent.PowerRestored _ -> step(event, after);
            case FenceEvent.PowerLeftOff left -> end(false, left.summary());
            default -> {}
        }
    }

    public void waited(Duration after) {
        if (!isOver() && after.minus(saidAt).compareTo(QUIET) >= 0) {
            say(request.node() + ": still waiting" + (stage == null ? "" : "; " + PowerWords.stage(stage)), after);
        }
    }

    private void step(Event event, Duration after) {
        if (steps.size() < MOST_STEPS) {
            steps.add(new Step(event.getClass().getSimpleName(), after, event.summary()));
        }
        say(event.summary(), after);
    }

    private void say(String text, Duration after) {
        saidAt = after;
        progress.accept("%9s  %s".formatted(Span.of(after), text));
    }

    private void end(boolean well, String text) {
        succeeded = well;
        result = text;
    }

    public Result result(Duration after) {
        String text = isOver()
                ? result
                : "no result after " + Span.of(after)
                        + ", and the request stands. Follow it with: ./holdfast events --follow --node "
                        + request.node();
        return new Result(new Operator.Answer(answer.id(), request.node(), true, text), succeeded, level, after, steps);
    }
}
