package dev.holdfast.core.plan;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.sorted.Sorted;
import java.time.Duration;
import java.util.Map;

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
}
