package dev.holdfast.backup.proof;

import java.time.Duration;

/** How long a silent copy is waited for. Time in which the node kept it waiting is not the copy's fault. */
enum StartupDeadline {
    WAIT,
    /** It had all its time. */
    SILENT,
    /** It did not get its time, and will not get it soon. */
    STARVED;

    private static final int LONGEST_FACTOR = 4;
    private static final Duration LEAST = Duration.ofMinutes(2);

    static StartupDeadline after(Duration elapsed, Duration waited, Duration startWithin) {
        if (elapsed.minus(waited).compareTo(startWithin) >= 0) {
            return SILENT;
        }
        return elapsed.compareTo(LEAST) >= 0 && elapsed.compareTo(startWithin.multipliedBy(LONGEST_FACTOR)) >= 0
                ? STARVED
                : WAIT;
    }
}
