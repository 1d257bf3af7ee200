package dev.holdfast.simulator.invariant;

import java.util.HashMap;
import java.util.Map;

/** The promises that have reached one guard, and what they are worth by rule V3. */
public final class ReceivedPromises {
    private static final int WITNESSES = 2;
    private static final long NONE = Long.MIN_VALUE / 2;

    /** By voter, until when anything may run. */
    private final Map<String, Long> ends = new HashMap<>();

    private long end = NONE;

    public void add(LeaseStep.Promised promise) {
        ends.merge(promise.voter(), promise.sentAt() + promise.span().toNanos(), Math::max);
        for (long candidate : ends.values()) {
            int covering = 0;
            for (long other : ends.values()) {
                covering += other >= candidate ? 1 : 0;
            }
            if (promise.otherVoters() - covering < WITNESSES) {
                end = Math.max(end, candidate);
            }
        }
    }

    /** Until then too few voters are free to testify; the watchdog's time comes before it. */
    public long leaseEnd(long wdNanos) {
        return end - wdNanos;
    }
}
