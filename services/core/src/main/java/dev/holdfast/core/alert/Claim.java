package dev.holdfast.core.alert;

import java.time.Duration;
import java.time.Instant;

/**
 * A person works on a subject.
 *
 * @param why that person's note; may be empty
 * @param at the wall clock of the command, for people
 * @param since when it was claimed, by the {@code AlertClock}
 * @param wellSince since when the subject is well, by the same clock; null if it is not
 */
public record Claim(Subject subject, String who, String why, Instant at, Duration since, Duration wellSince) {

    private static final String PROVEN = " (proven; says ";

    /** The name alone: one person's commands say different things after the proven name. */
    public static String personOf(String who) {
        int proven = who.indexOf(PROVEN);
        return proven < 0 ? who : who.substring(0, proven);
    }

    public Claim withWellSince(Duration time) {
        return new Claim(subject, who, why, at, since, time);
    }
}
