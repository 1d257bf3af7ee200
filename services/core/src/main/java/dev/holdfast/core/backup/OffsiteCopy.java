package dev.holdfast.core.backup;

import java.time.Duration;
import java.time.Instant;

/**
 * What a target noted of the copy that it keeps elsewhere.
 *
 * @param at when the newest finished copy began; null if none is finished
 * @param lockedUntil until when nobody can delete that copy; null if it is not locked
 * @param trouble what went wrong in the last run; null if nothing did
 * @param seenAt when the node read the note
 */
public record OffsiteCopy(Instant at, Instant lockedUntil, String trouble, Instant seenAt) {

    /** The target's timer runs twice a day. */
    public static final Duration LATE_AFTER = Duration.ofHours(48);

    /** Whether it was too old when the note was read, or its lock had ended. */
    public boolean wasLate() {
        return at != null && Duration.between(at, seenAt).compareTo(LATE_AFTER) > 0
                || lockedUntil != null && lockedUntil.isBefore(seenAt);
    }
}
