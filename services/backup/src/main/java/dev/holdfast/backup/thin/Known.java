package dev.holdfast.backup.thin;

import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.guest.BackupKeep;
import java.time.Instant;
import java.util.Map;
import java.util.Set;

/**
 * What the log knows of one guest's backups.
 *
 * @param backups by full id: the verdict of its last proof that passed or failed, else {@code NOT_PROVEN}
 * @param made by full id: when it was made, by its node's clock. For one that is missing only the target's clock counts
 * @param requested full ids of those that a person asked for
 */
public record Known(BackupKeep keep, Map<String, Verdict> backups, Map<String, Instant> made, Set<String> requested) {

    public Known {
        backups = Map.copyOf(backups);
        made = Map.copyOf(made);
        requested = Set.copyOf(requested);
    }

    /** Without times and requests. */
    public Known(BackupKeep keep, Map<String, Verdict> backups) {
        this(keep, backups, Map.of(), Set.of());
    }
}
