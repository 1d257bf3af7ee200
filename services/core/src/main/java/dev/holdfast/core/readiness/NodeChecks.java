package dev.holdfast.core.readiness;

import dev.holdfast.core.node.NodeReadiness;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Whether what a node has reported of its own check still counts. A replay depends on these limits and words. */
public final class NodeChecks {

    /** A node repeats its report after so long, if nothing has changed. */
    public static final Duration REPEATED_AFTER = Duration.ofMinutes(10);

    /** Follows the name of a node without a current check. */
    public static final String UNCHECKED = " has no current readiness check";

    private static final Duration OLD_AFTER = Duration.ofMinutes(15);

    private NodeChecks() {}

    /** Whether any node has ever reported. None does under the schemas of 0.1 or 0.2. */
    public static boolean areOn(ClusterState state) {
        return state.nodes().values().stream().anyMatch(node -> node.readiness() != null);
    }

    /** Whether the node has reported since its start, and not long ago by its own clock. */
    public static boolean isCurrent(NodeState node) {
        return node.readiness() != null
                && node.readiness().incarnation().equals(node.incarnation())
                && node.sentAt().minus(node.readiness().at()).compareTo(OLD_AFTER) <= 0;
    }

    /**
     * The state with each check as old as the newest heartbeats make it. The clock of a node in the published state
     * stands while nothing is decided about the node.
     */
    public static ClusterState aged(ClusterState state, BeatClocks clocks) {
        Map<String, NodeState> nodes = new HashMap<>(state.nodes());
        nodes.replaceAll((name, node) -> clocks.newest()
                .apply(name)
                .filter(beat -> node.readiness() != null && beat.incarnation().equals(node.incarnation()))
                .map(beat -> older(node, beat.sentAt().minus(node.sentAt())))
                .orElse(node));
        return state.with(state.settings(), nodes);
    }

    private static NodeState older(NodeState node, Duration by) {
        NodeReadiness check = node.readiness();
        return node.withReadiness(check.checkedAt(check.at().minus(by)));
    }
}
