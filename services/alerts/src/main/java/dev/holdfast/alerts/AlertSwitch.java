package dev.holdfast.alerts;

import dev.holdfast.core.alert.Attention;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * What the log said last about alerts.
 *
 * @param silencedUntil in the past if they are not silenced
 */
record AlertSwitch(boolean on, Instant silencedUntil) {

    static final AlertSwitch OFF = new AlertSwitch(false, Instant.EPOCH);

    static AlertSwitch of(Attention attention) {
        return new AlertSwitch(
                attention.alertsOn(),
                attention.silence() == null
                        ? Instant.EPOCH
                        : attention.silence().endsAbout());
    }

    boolean isSilenced(Instant now) {
        return now.isBefore(silencedUntil);
    }

    /** The hosts of a stopped cluster go off one by one. One that is still alone after an hour or two is worth an alert. */
    AlertSwitch whileStopped(Instant now) {
        Instant until = now.truncatedTo(ChronoUnit.HOURS).plus(2, ChronoUnit.HOURS);
        return isSilenced(until) ? this : new AlertSwitch(on, until);
    }
}
