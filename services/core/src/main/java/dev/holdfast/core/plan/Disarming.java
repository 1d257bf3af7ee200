package dev.holdfast.core.plan;

import java.time.Duration;

/**
 * Protection is off (rules D1 to D5). Once the settings no longer say so, it is coming back.
 *
 * @param until when the cluster arms itself, by its clock
 */
public record Disarming(String who, String why, Duration until) {

    /** What the heartbeats of a disarmed node name, so R3 and R6 hold as ever. */
    public static final Duration LEASE = Duration.ofDays(365);

    /** Whether a lease, with or without the watchdog time, is that of a disarmed node. */
    public static boolean isEndless(Duration lease) {
        return lease.compareTo(LEASE) >= 0;
    }
}
