package dev.holdfast.core.backup;

import java.time.Duration;
import java.time.Instant;

/**
 * The receipt of a test restore.
 *
 * @param backup restic's id of the backup; null if it ended before one was chosen
 * @param dataAt wall time of the backup's data; null if it ended before that was read
 * @param at wall time at which it ended
 * @param bytes size of what was restored
 * @param restoreTook null if the restore did not end
 * @param answerTook from the start of the copy to its first answer; null if it gave none
 * @param detail what the probe said, or why there is no proof; without secrets
 */
public record Proof(
        Verdict verdict,
        String backup,
        String target,
        String node,
        Instant dataAt,
        Instant at,
        long bytes,
        Duration restoreTook,
        Duration answerTook,
        String detail) {

    /** How it ended. */
    public enum Verdict {
        /** The copy answered its probe. */
        PROVEN,
        /** The backup is damaged, or the copy did not answer. */
        FAILED,
        /** It could not be tried to the end. That says nothing about the backup. */
        NOT_PROVEN
    }
}
