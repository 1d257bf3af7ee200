package dev.holdfast.console.live;

import dev.holdfast.view.read.BeatTail;
import java.util.OptionalLong;

/**
 * Tells heartbeats that were just written from heartbeats that were only read late. Times are readings of the monotonic
 * clock, in nanoseconds.
 *
 * <p>After a pause, up to three batches in a row can be old: the one that was being handed over, the answer that waited
 * in the socket, and the backlog. So a batch is fresh only if it is at least the fourth in a row that reaches the end
 * of the log without a pause between them.
 */
final class HeartbeatWatch {

    private static final int FRESH_IN_A_ROW = 4;

    private int inARow;
    private long arrivedAt;
    private OptionalLong freshAt = OptionalLong.empty();

    /** A batch of heartbeats has arrived. */
    void arrived(long now, boolean reachesEnd) {
        if (now - arrivedAt >= BeatTail.WATCHED.toNanos()) {
            inARow = 0;
        }
        arrivedAt = now;
        inARow = reachesEnd ? Math.min(inARow + 1, FRESH_IN_A_ROW) : 0;
        if (inARow == FRESH_IN_A_ROW) {
            freshAt = OptionalLong.of(now);
        }
    }

    /** When the newest fresh heartbeat arrived; empty if none has. */
    OptionalLong freshAt() {
        return freshAt;
    }
}
