package dev.holdfast.backup.thin;

import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.guest.BackupKeep;
import java.util.Map;

/**
 * What the log knows of one guest's backups.
 *
 * @param backups by full id: the verdict of its last proof that passed or failed, else {@code NOT_PROVEN}
 */
public record Known(BackupKeep keep, Map<String, Verdict> backups) {

    public Known {
        backups = Map.copyOf(backups);
    }
}
