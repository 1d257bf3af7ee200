package dev.holdfast.core.state;

import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.promise.HeardGuard;
import java.time.Duration;

/** Until when the guests of a node's present incarnation wrote, by the node's own clock. */
public final class LastHeard {
    private LastHeard() {}

    /** The node's clock at its last heartbeat, or at the last ask of its guard if that is later. */
    public static Duration at(ClusterState state, NodeState node) {
        Duration last = node.sentAt();
        for (NodeState witness : state.nodes().values()) {
            HeardGuard guard =
                    witness.guard() == null ? null : witness.guard().heard().get(node.name());
            if (guard != null
                    && guard.clock() != null
                    && node.incarnation().equals(guard.incarnation())
                    && guard.clock().compareTo(last) > 0) {
                last = guard.clock();
            }
        }
        return last;
    }

    /**
     * Whether {@link #at} may be too early. That is so when the log has lost the heartbeats of a newer incarnation: a witness that has
     * heard it no longer repeats the last ask of the present one.
     */
    public static boolean isForgotten(ClusterState state, NodeState node) {
        return state.hasRules(RulesVersion.V5)
                && state.nodes().values().stream()
                        .filter(witness -> witness.guard() != null)
                        .map(witness -> witness.guard().heard().get(node.name()))
                        .anyMatch(guard -> guard != null && guard.isNewerThan(node.incarnation()));
    }

    /**
     * Until when they wrote, if a newer incarnation joins with that heartbeat. The word of a witness that still promises may be from
     * before a long stall of the log. Then only that heartbeat bounds the time.
     *
     * @return null if it is unknown, because the node's clock has begun anew too
     */
    public static Duration before(ClusterState state, NodeState node, Heartbeat successor) {
        boolean mayHaveRunOn = state.nodes().values().stream()
                .anyMatch(witness -> witness.liveness() != Liveness.FENCED
                        && witness.guard() != null
                        && witness.guard().promises(node.name()));
        if (!mayHaveRunOn && !isForgotten(state, node)) {
            return at(state, node);
        }
        return successor.incarnation().boot() == node.incarnation().boot() ? successor.sentAt() : null;
    }
}
