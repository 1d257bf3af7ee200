package dev.holdfast.node.service;

import java.time.Duration;

/** For how long an offset has not moved, by the looks that were taken at it. */
public final class Standstill {

    private long offset = -1;
    private Duration since = Duration.ZERO;

    /** @param now a clock that only goes forward */
    public synchronized Duration see(long seen, Duration now) {
        if (seen != offset) {
            offset = seen;
            since = now;
        }
        return now.minus(since);
    }
}
