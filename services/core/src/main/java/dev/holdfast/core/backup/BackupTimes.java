package dev.holdfast.core.backup;

import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.sorted.Sorted;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * What the next order for a guest's backups is decided by. Times are those of the {@code AlertClock}.
 *
 * @param since since when the guest is backed up to its present target
 * @param replicas per node, when the volume had the state of its replica
 * @param ordered when the last order was given
 * @param heard when that order was given or last reported on
 * @param made when the newest backup was ordered; null for none
 * @param thorough when the newest backup that read all files was ordered; null for none
 * @param makeRetry attempts since the newest backup; null if none has failed
 * @param proved when the last regular proof that passed or failed was ordered; null for none
 * @param verdicts how many regular proofs have passed or failed
 * @param proofRetry proofs since then that could not be tried to their end; null for none
 * @param unprovenSince since when a proof is due; null if none is
 * @param bad ids of the recent backups whose own proof failed
 * @param suspect id of the backup that was the newest when a proof failed; null if none has failed since one passed
 * @param request what the open request waits for; null for none
 * @param restUntil until when nothing is ordered after an internal error; null for none
 * @param regular when the newest backup that was due was ordered, if a person has asked for one since; null if {@code made} says it
 * @param told the last time for a backup that has come, by a node's calendar; null until one has told it
 * @param dueSince when that was told, while no backup was made for it; null otherwise
 */
public record BackupTimes(
        Duration since,
        Map<String, Duration> replicas,
        Duration ordered,
        Duration heard,
        Duration made,
        Duration thorough,
        BackupRetry makeRetry,
        Duration proved,
        int verdicts,
        BackupRetry proofRetry,
        Duration unprovenSince,
        List<String> bad,
        String suspect,
        BackupWait request,
        Duration restUntil,
        Duration regular,
        Instant told,
        Duration dueSince) {

    public BackupTimes {
        replicas = Sorted.map(replicas);
        bad = List.copyOf(bad);
    }

    /** Of a guest whose backups to a target begin now. */
    public static BackupTimes beginning(Duration now) {
        return new BackupTimes(
                now, Map.of(), now, now, null, null, null, null, 0, null, null, List.of(), null, null, null, null, null,
                null);
    }

    /** From when the interval to the next backup counts; null before the first. */
    public Duration lastRegular() {
        return regular == null ? made : regular;
    }

    /** Whether no backup was made for twice the interval. */
    public boolean isLate(BackupPolicy policy, Duration now) {
        return now.minus(made == null ? since : made).compareTo(policy.every().multipliedBy(2)) >= 0;
    }

    /** Whether the rules rest after an internal error. */
    public boolean rests(Duration now) {
        return restUntil != null && now.compareTo(restUntil) < 0;
    }
}
