package dev.holdfast.broker;

import java.time.Duration;

/**
 * When the task is taken from a decision maker that commits nothing while the heartbeat log moves. Time in which the
 * log stands still does not count. Not for use by several threads.
 */
final class DecisionStall {

    /**
     * Twice the time between two commits of an idle cluster. It leaves a successor 2 s of the 5 s that a pause may
     * last.
     */
    static final Duration LIMIT = Duration.ofSeconds(3);
    /** After the log stood still, a client may wait a request's timeout for the old leader. */
    static final Duration AFTER_STANDSTILL = Duration.ofSeconds(2);
    /** For reading the state and the first commit. */
    static final Duration AFTER_HAND_OUT = Duration.ofSeconds(4);

    /** For the rest of a commit that has written to the journal. */
    static final Duration AFTER_WRITE = Duration.ofMillis(2_500);

    /** A heartbeat may be this late, and the log still moves. */
    private static final Duration LATE = Duration.ofMillis(500);

    /** Between heartbeats that are set far apart, there is nothing to commit. */
    private static final Duration LONGEST_STEP = Duration.ofMillis(1_500);

    private static final int MOST_DOUBLINGS = 6;

    /**
     * What a broker sees at one moment. All times are of one clock that does not go backwards.
     *
     * @param logEnd end of the heartbeat log
     * @param committed end of what is committed of the journal
     * @param written end of the journal, with what is not committed yet
     * @param handedOut when a member was last told to decide, or said that it does
     */
    record Sighting(Duration now, long logEnd, long committed, long written, Duration handedOut) {}

    private Sighting moved;
    private Duration movesSince;
    private Duration movedFor = Duration.ZERO;
    private Duration stalledSince = Duration.ZERO;
    private long committed;
    private long written;
    private Duration writtenAt = Duration.ZERO;
    private int removals;

    /**
     * Whether the task should be taken from whoever holds it up.
     *
     * @param beat the time between two heartbeats of a node
     */
    boolean isStalled(Sighting sighting, Duration beat) {
        Duration now = sighting.now();
        if (moved == null) {
            moved = sighting;
            movesSince = now;
        }
        boolean moves = sighting.logEnd() > moved.logEnd();
        if (moves) {
            Duration gap = now.minus(moved.now());
            boolean stood = gap.compareTo(beat.plus(LATE)) > 0;
            Duration step = stood ? beat : gap;
            movedFor = movedFor.plus(step.compareTo(LONGEST_STEP) > 0 ? LONGEST_STEP : step);
            movesSince = stood ? now : movesSince;
        }
        if (sighting.logEnd() != moved.logEnd()) {
            moved = sighting;
        }
        if (sighting.committed() != committed) {
            committed = sighting.committed();
            stalledSince = movedFor;
            removals = 0;
        }
        if (sighting.written() != written) {
            written = sighting.written();
            writtenAt = movedFor;
        }
        // A machine that is only slow would never get anywhere by starting again and again.
        int patience = 1 << Math.min(removals, MOST_DOUBLINGS);
        return moves
                && movedFor.minus(stalledSince).compareTo(LIMIT.multipliedBy(patience)) >= 0
                && movedFor.minus(writtenAt).compareTo(AFTER_WRITE) >= 0
                && now.minus(movesSince).compareTo(AFTER_STANDSTILL) >= 0
                && now.minus(sighting.handedOut()).compareTo(AFTER_HAND_OUT.multipliedBy(patience)) >= 0;
    }

    /** The task was taken from somebody. */
    void removed() {
        removals++;
        stalledSince = movedFor;
    }

    /** A clock that runs only while the log moves. */
    Duration movedFor() {
        return movedFor;
    }
}
