package dev.holdfast.core.guard;

import java.time.Duration;

/**
 * The heartbeats that a node sent while it did not feed its watchdog device.
 *
 * @param first reading of the node's clock at the first of them
 * @param last reading of the node's clock at the last of them
 * @param wd the watchdog timeout that the first of them named
 */
public record UnfedBeats(Duration first, Duration last, Duration wd) {

    /** For at least this long the device did not reset the machine. */
    public Duration lasted() {
        return last.minus(first);
    }
}
