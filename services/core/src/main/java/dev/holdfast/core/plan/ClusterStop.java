package dev.holdfast.core.plan;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Sorted;
import java.time.Duration;
import java.util.List;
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

    /** What the stop has not achieved, to add to a sentence; empty text for nothing. */
    public static String leftOut(ClusterState state) {
        return named(state, "; these may still run: ", guest -> !guest.runners().isEmpty())
                + named(
                        state,
                        "; these have no last copy: ",
                        guest -> guest.isWanted()
                                && guest.lastWriter() != null
                                && guest.replicas().values().stream()
                                        .noneMatch(copy -> guest.plan().isFinal(copy, guest.finalSnapshot())));
    }

    private static String named(ClusterState state, String beginning, Predicate<GuestState> which) {
        List<String> names = state.guests().values().stream()
                .filter(which)
                .map(GuestState::name)
                .toList();
        return names.isEmpty() ? "" : beginning + String.join(", ", names);
    }
}
