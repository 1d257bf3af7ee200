package dev.holdfast.backup.thin;

import java.time.Instant;
import java.util.List;

/**
 * What came of thinning one guest's repository.
 *
 * @param reason why it is not done; empty if it is
 * @param snapshots as they were before, oldest first
 * @param freed bytes by which the repository shrank
 */
public record Thinned(String guest, Outcome outcome, String reason, List<Snapshot> snapshots, long freed) {

    /** How it ended. */
    public enum Outcome {
        THINNED,
        /** It was only shown what would go. */
        CHECKED,
        /** The log knows none of its backups. */
        LEFT_ALONE,
        /** A backup is running. */
        BUSY,
        /** The guest's {@code keep} is shorter than before. */
        REFUSED,
        FAILED
    }

    /**
     * A snapshot and what became of it. Those of a backup's zvols are not listed: they share its fate.
     *
     * @param removed whether it is gone; when checking, whether it would go
     */
    public record Snapshot(String id, Instant arrived, RetentionDecision fate, boolean removed) {}

    public Thinned {
        snapshots = List.copyOf(snapshots);
    }

    /** Backups that the log knows and that stay. */
    public List<Snapshot> kept() {
        return snapshots.stream()
                .filter(each -> !each.removed() && each.fate() != RetentionDecision.UNKNOWN)
                .toList();
    }

    public List<Snapshot> removed() {
        return snapshots.stream().filter(Snapshot::removed).toList();
    }

    /** Snapshots that the log does not know and that stay. */
    public List<Snapshot> unknown() {
        return snapshots.stream()
                .filter(each -> !each.removed() && each.fate() == RetentionDecision.UNKNOWN)
                .toList();
    }
}
