package dev.holdfast.node.alerts;

import java.time.Instant;

/**
 * What the log said last about alerts.
 *
 * @param silencedUntil in the past if they are not silenced
 */
record AlertSwitch(boolean on, Instant silencedUntil) {

    static final AlertSwitch OFF = new AlertSwitch(false, Instant.EPOCH);

    boolean isSilenced(Instant now) {
        return now.isBefore(silencedUntil);
    }
}
