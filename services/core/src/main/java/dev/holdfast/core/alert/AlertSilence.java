package dev.holdfast.core.alert;

import java.time.Duration;
import java.time.Instant;

/**
 * New alert messages are held back.
 *
 * @param at the wall clock of the command
 * @param until when it ends, by the {@code AlertClock}
 */
public record AlertSilence(String who, String why, Instant at, Duration duration, Duration until) {

    /** When it ends by the wall clock: for people, and for a node without a quorum, where log time stands still. */
    public Instant endsAbout() {
        return at.plus(duration);
    }
}
