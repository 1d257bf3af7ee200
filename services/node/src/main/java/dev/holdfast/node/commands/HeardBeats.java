package dev.holdfast.node.commands;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Counts the heartbeats that this node reads. One that comes after a command proves that the node is not cut off. */
public final class HeardBeats {
    private static final Duration BETWEEN_EARLY_BEATS = Duration.ofMillis(200);

    private long count;
    private long countAtEarlyBeat;
    private long earlyBeatNanos = System.nanoTime();
    private Runnable earlyBeat = () -> {};

    /** @param sender sends this node's next heartbeat at once, and does not block */
    public synchronized void sendEarlyWith(Runnable sender) {
        earlyBeat = sender;
    }

    public synchronized void heard() {
        count++;
        notifyAll();
    }

    synchronized long count() {
        return count;
    }

    /**
     * Whether more than that many have come by the time. To shorten the wait, the node sends its own next heartbeat early. It does so
     * only once while the log stands still, so that commands do not pile up heartbeats without an acknowledgement.
     */
    synchronized boolean awaitMoreThan(long seen, long endNanos) throws InterruptedException {
        if (count == seen
                && count > countAtEarlyBeat
                && System.nanoTime() - earlyBeatNanos > BETWEEN_EARLY_BEATS.toNanos()) {
            countAtEarlyBeat = count;
            earlyBeatNanos = System.nanoTime();
            earlyBeat.run();
        }
        while (count == seen && endNanos - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
        }
        return count > seen;
    }
}
