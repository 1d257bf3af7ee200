package dev.holdfast.operations.fence;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.fencing.file.FencingFile;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.local.NodeHere;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.Failure;
import dev.holdfast.view.cost.Plan;
import dev.holdfast.view.read.Occurrence;
import dev.holdfast.view.read.SettingsReader;
import dev.holdfast.view.read.Timeline;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Has the cluster switch the power of a node, and follows that to its end. A method that takes {@code weigh} passes it
 * the plan first; it throws if that would end guests.
 *
 * @param within how long to wait for the result; the cluster goes on after that
 */
public record PowerSwitching(OperationContext context, String node, Duration within) {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    public FollowedPower.Result on() {
        levels();
        return follow(new OperatorCommand.RestorePower(node));
    }

    public FollowedPower.Result off(boolean withGuests, Consumer<Plan> weigh) {
        levels();
        return cut(new OperatorCommand.CutPower(node, withGuests), weigh);
    }

    /** @param level null for the node's first */
    public FollowedPower.Result test(String level, Consumer<Plan> weigh) {
        List<String> names = levels();
        String chosen = names.stream()
                .filter(name -> level == null || name.equalsIgnoreCase(level))
                .findFirst()
                .orElseThrow(() -> Failure.badInput(
                        "--level '" + level + "': the levels of " + node + " are " + String.join(", ", names)));
        return cut(new OperatorCommand.TestFencing(node, chosen), weigh);
    }

    /** @throws Failure if power fencing is off */
    static FencingSettings fencingOf(ClusterState state) {
        if (state.settings().fencing() == null) {
            throw Failure.failed(
                    "power fencing is off. Turn it on with './holdfast fence set FILE'; see " + FencingFile.EXAMPLE);
        }
        return state.settings().fencing();
    }

    /** @throws Failure if the node has none */
    private List<String> levels() {
        List<FenceLevel> levels =
                fencingOf(new SettingsReader(context.access()).state()).levelsOf(node);
        if (levels.isEmpty()) {
            throw Failure.failed(
                    node + " has no fence level. Add one to the file, and run './holdfast fence set FILE'");
        }
        return levels.stream().map(FenceLevel::name).toList();
    }

    private FollowedPower.Result cut(OperatorCommand.FenceRequest request, Consumer<Plan> weigh) {
        weigh.accept(Plan.of(request));
        if (NodeHere.find().filter(here -> here.node().equals(node)).isPresent()) {
            context.say("This command runs on " + node + " and ends with its power. The cluster goes on without it.");
        }
        return follow(request);
    }

    private FollowedPower.Result follow(OperatorCommand.FenceRequest request) {
        try (Timeline events = Timeline.following(context.access(), 0)) {
            Operator.Answer answer =
                    context.operator().askAsThingsStand(request).orRefused();
            context.say(answer.text());
            long begun = System.nanoTime();
            FollowedPower followed = new FollowedPower(request, answer, context.progress());
            Duration waited = Duration.ZERO;
            while (!followed.isOver() && waited.compareTo(within) < 0) {
                List<Occurrence> news = events.poll(BETWEEN_LOOKS);
                waited = Duration.ofNanos(System.nanoTime() - begun);
                for (Occurrence each : news) {
                    if (each instanceof Occurrence.Decided decided) {
                        followed.take(decided.decision().event(), waited);
                    }
                }
                followed.waited(waited);
            }
            return followed.result(waited);
        }
    }
}
