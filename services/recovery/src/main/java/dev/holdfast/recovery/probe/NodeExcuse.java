package dev.holdfast.recovery.probe;

import java.time.Duration;

/**
 * How far the node is to blame for a failed probe, from 0 to 1. All times are of {@link System#nanoTime}.
 *
 * <p>Without the log it is blamed wholly: a mirror's writes may wait for the log, nothing could restart the guest now, and a report
 * would be read when it is no longer true. A busy host is never blamed wholly, so a guest that hangs there is still found.
 */
final class NodeExcuse {
    private static final long BETWEEN_LOOKS = Duration.ofMillis(500).toNanos();

    /** A probe that ends so long after its timeout has stood still itself. */
    private static final Duration LATE = Duration.ofMillis(500);

    private static final double LEAST = 0.25;
    private static final double MOST = 0.9;

    private final NodeSigns node;
    private boolean hasLooked;
    private long lookedAt;
    private boolean isWithoutLog;
    private double waitedPart;

    NodeExcuse(NodeSigns node) {
        this.node = node;
    }

    void answered() {
        hasLooked = false;
        isWithoutLog = false;
    }

    boolean isWithoutLog() {
        return isWithoutLog;
    }

    /** @param probeWaitedPart how far the probe's own program waited for the host, which an idle guest never does */
    double ofFailure(long begun, long ended, Duration timeout, double probeWaitedPart) {
        if (!hasLooked || ended - lookedAt >= BETWEEN_LOOKS) {
            look(ended);
        }
        if (isWithoutLog) {
            return 1;
        }
        if (ended - begun > timeout.plus(LATE).toNanos()) {
            return MOST;
        }
        double waited = Math.max(waitedPart, probeWaitedPart);
        return waited < LEAST ? 0 : Math.min(waited, MOST);
    }

    /** The first look of a silence only begins the measurement. */
    private void look(long now) {
        long since = hasLooked ? now - lookedAt : 0;
        waitedPart = node.waited().apply(Duration.ofNanos(since)).toNanos() / (double) Math.max(1, since);
        isWithoutLog = node.isWithoutLog().getAsBoolean();
        lookedAt = now;
        hasLooked = true;
    }
}
