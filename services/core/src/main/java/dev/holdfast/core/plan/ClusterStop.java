package dev.holdfast.core.plan;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.sorted.Sorted;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The whole cluster stops, or has stopped.
 *
 * @param byUps whether a low battery caused it, or added the power-off to a person's
 * @param since when its stage began, by the cluster's clock
 * @param boots the boot counter of each node then, without those that stay on because they have power
 */
public record ClusterStop(
        String who,
        boolean byPerson,
        boolean byUps,
        boolean powerOff,
        Stage stage,
        Duration since,
        Map<String, Long> boots) {

    /** Where it stands. */
    public enum Stage {
        STOPPING,
        COPYING,
        STOPPED
    }

    public ClusterStop {
        boots = Sorted.map(boots);
    }

    /** Whether that host has to switch itself off now. One that has booted since stays on. */
    public boolean switchesOff(String node, Incarnation incarnation) {
        return powerOff && stage == Stage.STOPPED && boots.getOrDefault(node, -1L) == incarnation.boot();
    }

    /** That the cluster is stopped, and what the stop has not achieved. */
    public static Reason outcome(ClusterState state) {
        String running = named(state, guest -> !guest.runners().isEmpty());
        String uncopied = named(
                state,
                guest -> guest.isWanted()
                        && guest.lastWriter() != null
                        && guest.replicas().values().stream()
                                .noneMatch(copy -> guest.plan().isFinal(copy, guest.finalSnapshot())));
        return Reason.of(
                "stop-complete",
                "the cluster is stopped%s%s",
                running.isEmpty() ? "" : Reason.of("stop-left-running", "; these may still run: %s", running),
                uncopied.isEmpty() ? "" : Reason.of("stop-left-uncopied", "; these have no last copy: %s", uncopied));
    }

    private static String named(ClusterState state, Predicate<GuestState> which) {
        return String.join(
                ", ",
                state.guests().values().stream()
                        .filter(which)
                        .map(GuestState::name)
                        .toList());
    }
}
