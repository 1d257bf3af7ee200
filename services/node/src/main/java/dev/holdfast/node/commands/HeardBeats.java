package dev.holdfast.node.commands;

import java.util.concurrent.TimeUnit;

/** Counts the heartbeats that this node reads. One that comes after a command proves that the node is not cut off. */
public final class HeardBeats {
    private long count;

    public synchronized void heard() {
        count++;
        notifyAll();
    }

    synchronized long count() {
        return count;
    }

    /** Whether more than that many have come by the time. */
    synchronized boolean awaitMoreThan(long seen, long endNanos) throws InterruptedException {
        while (count == seen && endNanos - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
        }
        return count > seen;
    }
}
