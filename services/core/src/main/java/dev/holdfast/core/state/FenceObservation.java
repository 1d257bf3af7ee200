package dev.holdfast.core.state;

import dev.holdfast.core.fence.LevelReading;
import dev.holdfast.core.fence.LevelState;
import dev.holdfast.core.fence.NodeFencing;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.message.FenceCheck;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** How the soft state of power fencing changes: readings of levels, and what is noted or forgotten. No event, no decision. */
public final class FenceObservation {

    private FenceObservation() {}

    /** The reading is the newest of its reader. Readings of nodes that were removed are dropped. */
    public static ClusterState filed(ClusterState state, FenceCheck check) {
        Duration now = state.clock().now();
        LevelReading reading =
                new LevelReading(check.power(), check.machine(), check.took(), check.detail(), check.at(), now);
        ClusterState next = onLevel(state, check.node(), check.level(), level -> {
            Map<String, LevelReading> readings = new TreeMap<>(level.readings());
            readings.keySet().removeIf(reader -> !state.isNode(reader));
            readings.put(check.by(), reading);
            return level.withReadings(readings);
        });
        if (check.power() == Power.ON && state.node(check.node()).isLive()) {
            return onLevel(next, check.node(), check.level(), level -> level.withLastOn(reading, true));
        }
        return check.power() == Power.OFF ? readAsOff(next, check.node(), check.level()) : next;
    }

    /** Somebody read that level as off. That is held against it if the node may beat now and goes on doing so. */
    public static ClusterState readAsOff(ClusterState state, String name, String levelName) {
        NodeState node = state.node(name);
        return node.liveness() == Liveness.LIVE || node.liveness() == Liveness.SUSPECT
                ? onLevel(
                        state,
                        name,
                        levelName,
                        level -> level.offAt() == null
                                ? level.withOffAt(state.clock().now())
                                : level)
                : state;
    }

    /** The reading of "off" may be from before the node's boot. */
    public static ClusterState offExcused(ClusterState state, String name, String levelName) {
        return onLevel(state, name, levelName, level -> level.withOffAt(null));
    }

    /** Nothing is left to switch on. */
    public static ClusterState cutForgotten(ClusterState state, String name) {
        return on(state, name, fencing -> fencing.withOff(null));
    }

    /** The node is switched on after a fence now. */
    public static ClusterState restoreCounted(ClusterState state, String name) {
        Duration now = state.clock().now();
        return on(
                state,
                name,
                fencing -> fencing.withRestoredAt(
                        fencing.restoredAt().isEmpty()
                                ? List.of(now)
                                : List.of(fencing.restoredAt().getLast(), now)));
    }

    private static ClusterState onLevel(
            ClusterState state, String name, String levelName, UnaryOperator<LevelState> change) {
        return on(state, name, fencing -> fencing.withLevel(levelName, change));
    }

    private static ClusterState on(ClusterState state, String name, UnaryOperator<NodeFencing> change) {
        NodeState node = state.node(name);
        return state.withNode(node.withFencing(change.apply(node.fencing())));
    }
}
