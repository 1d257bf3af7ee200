package dev.holdfast.alerts;

import dev.holdfast.core.alert.Attention;
import java.time.Instant;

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
}
