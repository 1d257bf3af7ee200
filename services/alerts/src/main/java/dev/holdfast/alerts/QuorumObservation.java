package dev.holdfast.alerts;

import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.state.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** What a voter sees of its quorum at one moment. */
public final class QuorumObservation {

    /** Before the node's services have started. */
    public static final QuorumObservation NOTHING = new QuorumObservation(false, false, Optional.empty());

    /** Each heartbeat is journalled within a second, and another node takes over deciding within some more. */
    private static final Duration DECIDED_WITHIN = Duration.ofSeconds(15);

    final boolean lease;
    final boolean decisions;
    /** Empty while the node has not read the log to its end. */
    final Optional<AlertSwitch> alerts;

    QuorumObservation(boolean lease, boolean decisions, Optional<AlertSwitch> alerts) {
        this.lease = lease;
        this.decisions = decisions;
        this.alerts = alerts;
    }

    /**
     * @param isInHiccup whether promises bridge a moment without the log, as the profile means them to
     * @param undecided for how long the journal has not grown; it asks a broker, so it is called only while alerts are on
     *     and the node holds its lease
     */
    public static QuorumObservation at(
            DecisionWatch log, Duration leaseMargin, boolean isInHiccup, Supplier<Duration> undecided) {
        boolean isCaughtUp = log.lag().orElse(Long.MAX_VALUE) <= DecisionWatch.CAUGHT_UP;
        boolean isHeard = isInHiccup
                || ClusterSettings.usualMargin(
                                log.cluster().map(ClusterView::settings).orElse(null), leaseMargin)
                        .isPositive();
        Optional<AlertSwitch> alerts = log.cluster()
                .filter(view -> isCaughtUp && (view.plans().stop() == null || isHeard))
                .map(view -> view.plans().stop() == null
                        ? AlertSwitch.of(view.attention())
                        : AlertSwitch.of(view.attention()).whileStopped(Instant.now()));
        return isHeard ? of(true, alerts, undecided) : new QuorumObservation(leaseMargin.isPositive(), false, alerts);
    }

    static QuorumObservation of(boolean lease, Optional<AlertSwitch> alerts, Supplier<Duration> undecided) {
        boolean decisions = lease
                && alerts.filter(AlertSwitch::on).isPresent()
                && undecided.get().compareTo(DECIDED_WITHIN) <= 0;
        return new QuorumObservation(lease, decisions, alerts);
    }

    boolean hasQuorum() {
        return lease && decisions;
    }
}
