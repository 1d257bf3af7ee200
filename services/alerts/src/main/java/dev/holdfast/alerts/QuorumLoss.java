package dev.holdfast.alerts;

import dev.holdfast.core.alert.AlertMessage.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * When a voter reports by itself that it has no quorum, and when that this is over. It counts only time that the node's
 * process has seen, so neither a restart nor a change of the clock moves a limit.
 *
 * <pre>
 * COUNTING  lost for the limit, not silenced       DUE
 * STOPPED   lost for 5 limits, not silenced        DUE
 * either    well for 30 s                          COUNTING from zero
 * COUNTING  the node is stopped in order           STOPPED
 * DUE       a receiver took the report             REPORTED
 * DUE or REPORTED, well for 5 limits, a receiver took "over"     COUNTING from zero
 * </pre>
 *
 * @param since when the quorum was first missed; null if it was not
 * @param lost time without a quorum since then
 * @param well time with a quorum since it was last missed
 */
record QuorumLoss(Phase phase, Instant since, Duration lost, Duration well) {

    static final QuorumLoss NONE = new QuorumLoss(Phase.COUNTING, null, Duration.ZERO, Duration.ZERO);

    /** A quorum that lasts less has not come back. */
    private static final Duration STEADY = Duration.ofSeconds(30);

    /** Machines that were switched off start at different times, and a quorum that flaps is one trouble. */
    private static final int PATIENCE = 5;

    /** See the table above. */
    enum Phase {
        COUNTING,
        STOPPED,
        DUE,
        REPORTED
    }

    /** The state after so much more time with a quorum. */
    QuorumLoss withQuorum(Duration elapsed) {
        Duration longer = well.plus(elapsed);
        return !isOpen() && (equals(NONE) || longer.compareTo(STEADY) >= 0)
                ? NONE
                : new QuorumLoss(phase, since, lost, longer);
    }

    /** The state after so much more time without one. */
    QuorumLoss withoutQuorum(Duration elapsed, Instant now, Duration limit, boolean silenced) {
        Duration longer = lost.plus(elapsed);
        Duration allowed = phase == Phase.STOPPED ? limit.multipliedBy(PATIENCE) : limit;
        boolean opens = !isOpen() && !silenced && longer.compareTo(allowed) >= 0;
        return new QuorumLoss(
                opens ? Phase.DUE : phase, since == null ? now.minus(elapsed) : since, longer, Duration.ZERO);
    }

    /** The message to send now, if any. */
    Optional<Kind> due(Duration limit, boolean silenced) {
        if (silenced || !isOpen()) {
            return Optional.empty();
        }
        if (well.compareTo(limit.multipliedBy(PATIENCE)) >= 0) {
            return Optional.of(Kind.OVER);
        }
        return phase == Phase.DUE && well.isZero() ? Optional.of(Kind.TROUBLE) : Optional.empty();
    }

    /** A receiver took the message that was due. */
    QuorumLoss sent(Kind message) {
        return message == Kind.OVER ? NONE : new QuorumLoss(Phase.REPORTED, since, lost, well);
    }

    /** The node is stopped in order. */
    QuorumLoss stopped() {
        return isOpen() ? this : new QuorumLoss(Phase.STOPPED, since, lost, Duration.ZERO);
    }

    private boolean isOpen() {
        return phase == Phase.DUE || phase == Phase.REPORTED;
    }
}
