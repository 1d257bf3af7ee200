package dev.holdfast.recovery;

import java.time.Duration;

/**
 * How soon one guest's damaged volume may be reported as sound. A volume that looks sound may fail again as soon as it is
 * used, so each report doubles the pause before the next.
 */
final class ReturnPace {

    private static final Duration FIRST = Duration.ofMinutes(1);
    private static final Duration LONGEST = Duration.ofHours(1);
    private static final Duration FORGOTTEN_AFTER = Duration.ofDays(1);

    private Duration pause = FIRST;
    private Duration notBefore;

    /** Whether it may be reported now. If so, that counts as done. */
    synchronized boolean tryReport(Duration now) {
        if (notBefore != null && now.compareTo(notBefore) < 0) {
            return false;
        }
        if (notBefore != null && now.minus(notBefore).compareTo(FORGOTTEN_AFTER) > 0) {
            pause = FIRST;
        }
        hold(now);
        Duration doubled = pause.multipliedBy(2);
        pause = doubled.compareTo(LONGEST) < 0 ? doubled : LONGEST;
        return true;
    }

    /** The volume has just failed in a way that no look can see, as at a bad sector. */
    synchronized void hold(Duration now) {
        notBefore = now.plus(pause);
    }
}
