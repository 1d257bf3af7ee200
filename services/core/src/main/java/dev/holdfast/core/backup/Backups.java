package dev.holdfast.core.backup;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A guest's backups as the log shows them. All of them are on {@code cluster.events}.
 *
 * @param order under way; null for none
 * @param progress of that order; null before its first report
 * @param request null for none
 * @param waiting why something that is due or requested cannot be ordered; null if nothing waits
 * @param late whether no backup was made for twice the interval
 * @param recent the newest backups at the present target, oldest first, at most {@link #RECENT_KEPT}
 * @param failure of the last attempt; null if that one made a backup
 * @param proven the newest proof that passed; null for none
 * @param unproven the last proof, if it did not pass; a failed one stays until one passes
 * @param target null until a node has reached it
 * @param times what the next order is decided by; null if the guest is not backed up
 * @param waitingKey code and values of {@code waiting}; null if nothing waits, and before rules 4
 */
public record Backups(
        BackupOrder order,
        BackupProgress progress,
        BackupRequest request,
        String waiting,
        boolean late,
        List<Backup> recent,
        BackupFailure failure,
        Proof proven,
        Proof unproven,
        TargetFacts target,
        BackupTimes times,
        String waitingKey) {

    public static final int RECENT_KEPT = 8;

    public static final Backups NONE =
            new Backups(null, null, null, null, false, List.of(), null, null, null, null, null);

    public Backups {
        recent = List.copyOf(recent);
    }

    /** Without the key of a reason. */
    public Backups(
            BackupOrder order,
            BackupProgress progress,
            BackupRequest request,
            String waiting,
            boolean late,
            List<Backup> recent,
            BackupFailure failure,
            Proof proven,
            Proof unproven,
            TargetFacts target,
            BackupTimes times) {
        this(order, progress, request, waiting, late, recent, failure, proven, unproven, target, times, null);
    }

    /** Whether the last proof of that backup failed. */
    public boolean hasFailedItsProof(Backup backup) {
        return times != null && times.bad().contains(backup.id());
    }

    /** What the newest backup among these, which have one target, has learned of its off-site copy. */
    public static Optional<OffsiteCopy> newestCopy(Stream<Backups> ofTarget) {
        return ofTarget.filter(each -> each.target != null && !each.recent.isEmpty())
                .max(Comparator.comparing(each -> each.recent.getLast().at()))
                .map(each -> each.target.copy());
    }

    public Optional<Backup> newest() {
        return recent.isEmpty() ? Optional.empty() : Optional.of(recent.getLast());
    }
}
