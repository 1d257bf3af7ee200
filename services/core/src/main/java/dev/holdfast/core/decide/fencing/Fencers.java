package dev.holdfast.core.decide.fencing;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelReading;
import dev.holdfast.core.fence.LevelState;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Which node runs the agents for another, and how long it is waited for. */
final class Fencers {

    private Fencers() {}

    /**
     * A live node other than the victim. Those that have failed go last, and the newest failure last of all. Among the rest,
     * the one with a fresh reading of most levels goes first; then the order of the nodes decides.
     *
     * @param failed the nodes that were asked in vain, oldest first
     */
    static Optional<NodeState> choose(
            ClusterState state, NodeState victim, List<FenceLevel> levels, List<String> failed) {
        return state.settings().nodes().stream()
                .map(state::node)
                .filter(node -> !node.name().equals(victim.name()) && isFit(state, node))
                .min(Comparator.comparingInt((NodeState node) -> failed.lastIndexOf(node.name()))
                        .thenComparingLong(node -> -reached(state, victim, levels, node.name())));
    }

    /** An order names levels by name, so the node must run the settings in which they were tested. */
    private static boolean isFit(ClusterState state, NodeState node) {
        return node.isLive()
                && node.settingsVersion() == state.settings().version()
                && node.fencingOrNone().cut() == null;
    }

    private static long reached(ClusterState state, NodeState victim, List<FenceLevel> levels, String reader) {
        return levels.stream()
                .filter(level -> isFresh(
                        state,
                        victim.fencing().levels().get(level.name()).readings().get(reader)))
                .count();
    }

    private static boolean isFresh(ClusterState state, LevelReading reading) {
        return reading != null
                && reading.power() != Power.UNKNOWN
                && !PowerRules.passed(state, reading.loggedAt(), LevelState.FRESH_FOR);
    }

    /**
     * F3. An incarnation outlives a gap in its lease by the log, and may then read an order before its withdrawal. So the order
     * ends by that node's own clock, counted from a heartbeat that it sent before. F11 waits as long.
     */
    static Duration beginBy(ClusterState state, NodeState fencer) {
        return state.hasRules(RulesVersion.V4)
                ? fencer.sentAt().plus(state.settings().timing().logPatience())
                : null;
    }

    /** Why no answer is expected any more from the node that was asked then; null while one is. */
    static Reason whyGivenUp(
            ClusterState state, String by, Incarnation incarnation, Duration orderedAt, Duration limit) {
        NodeState node = state.node(by);
        if (!node.isLive() || !incarnation.equals(node.incarnation())) {
            return Reason.of("fencer-gone", "%s/%s is not live any more", by, incarnation);
        }
        Duration wait = limit.plus(PowerRules.GRACE);
        return PowerRules.passed(state, orderedAt, wait)
                ? Reason.of("fencer-timeout", "%s has not answered within %s s", by, wait.toSeconds())
                : null;
    }
}
