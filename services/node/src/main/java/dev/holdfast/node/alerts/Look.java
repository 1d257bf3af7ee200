package dev.holdfast.node.alerts;

import dev.holdfast.core.state.ClusterView;
import dev.holdfast.node.agent.DecisionWatch;
import java.time.Duration;
import java.util.Optional;

/** What a voter sees of its quorum at one moment. */
public final class Look {

    /** Before the node's services have started. */
    public static final Look NOTHING = new Look(false, false, Optional.empty());

    /** Each heartbeat is decided on within a second, and another node takes over deciding within some more. */
    private static final Duration DECIDED_WITHIN = Duration.ofSeconds(15);

    final boolean lease;
    final boolean decisions;
    /** Empty while the node has not read the log to its end. */
    final Optional<AlertSwitch> alerts;

    Look(boolean lease, boolean decisions, Optional<AlertSwitch> alerts) {
        this.lease = lease;
        this.decisions = decisions;
        this.alerts = alerts;
    }

    /** Answers from memory. */
    public static Look at(DecisionWatch log, Duration leaseMargin) {
        boolean isCaughtUp = log.lag().orElse(Long.MAX_VALUE) <= DecisionWatch.CAUGHT_UP;
        return new Look(
                leaseMargin.isPositive(),
                isCaughtUp && log.hasReadProgressWithin(DECIDED_WITHIN),
                log.cluster()
                        .filter(_ -> isCaughtUp)
                        .map(ClusterView::attention)
                        .map(AlertSwitch::of));
    }

    boolean hasQuorum() {
        return lease && decisions;
    }
}
