package dev.holdfast.node.endpoint;

import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.core.health.LogAge;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.guard.protocol.PromiseStatus;
import dev.holdfast.heartbeat.incarnation.Agent;
import java.time.Duration;
import java.util.Optional;

/**
 * This node's lease at one moment, as monitors are told of it.
 *
 * @param settings null before they are read
 * @param margin what is left of the lease by the log
 * @param takesGuests whether that lease is held, and the guard armed
 * @param promises empty unless the guard is armed and exchanges promises
 */
public record OwnLease(
        ClusterSettings settings, Duration margin, boolean takesGuests, Optional<PromiseStatus> promises) {

    /** Takes no lock. */
    public static OwnLease of(Agent agent, DecisionWatch watch) {
        return new OwnLease(
                watch.cluster().map(ClusterView::settings).orElse(null),
                agent.leaseMargin(),
                agent.takesGuests(),
                agent.promises());
    }

    /** Whether promises bridge a moment without the log, as the profile means them to. */
    public boolean isInHiccup() {
        return promises.filter(status -> LogAge.isHiccup(settings, status.unacknowledged()))
                .isPresent();
    }

    /** The time since the newest heartbeat that the log took, as far as this node can tell. The settings must be known. */
    Duration logAge() {
        Duration left = ClusterSettings.usualMargin(settings, margin);
        if (!left.isPositive()) {
            return promises.map(PromiseStatus::unacknowledged).orElse(LogAge.limit(settings.timing()));
        }
        Duration age = settings.timing().lease().minus(left);
        return age.isNegative() ? Duration.ZERO : age;
    }

    /** Why no guest can start here, without a subject; empty if one can. */
    Optional<String> whyNoGuests() {
        if (takesGuests || isInHiccup()) {
            return Optional.empty();
        }
        return Optional.of(promises.filter(PromiseStatus::onPromises)
                .map(status -> "holds no lease by the log, which took no heartbeat for "
                        + status.unacknowledged().toSeconds() + " s. Its guests run on promises, and it starts none")
                .orElse("holds no lease, or its guard is not armed"));
    }
}
