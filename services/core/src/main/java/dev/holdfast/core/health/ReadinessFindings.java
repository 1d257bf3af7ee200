package dev.holdfast.core.health;

import dev.holdfast.core.readiness.FailoverForecast;
import dev.holdfast.core.readiness.FailoverForecast.Gap;
import dev.holdfast.core.readiness.NodeChecks;
import dev.holdfast.core.state.ClusterState;
import java.util.List;

/**
 * Guests that would not start again after the loss of their node. There are none before a node has reported its
 * readiness, so the journals of older releases lead to the same alerts as before.
 */
final class ReadinessFindings {

    private ReadinessFindings() {}

    static List<Finding> of(ClusterState state) {
        return NodeChecks.areOn(state) && !state.isAlone()
                ? FailoverForecast.of(state).stream()
                        .map(ReadinessFindings::finding)
                        .toList()
                : List.of();
    }

    private static Finding finding(Gap gap) {
        return Finding.warning(
                Finding.Area.READINESS,
                gap.guest(),
                "Guest " + gap.guest() + " is unprotected: " + gap.says(),
                gap.isCertain()
                        ? "correct this on one of these nodes; each checks again within a minute"
                        : "if this lasts, see logs/node.log on the node without a check");
    }
}
