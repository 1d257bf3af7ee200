package dev.holdfast.core.decide.backup;

import dev.holdfast.core.backup.BackupRetry;
import dev.holdfast.core.backup.BackupTimes;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;

/** What is due for one guest at one moment of log time. */
record BackupSchedule(BackupPolicy policy, Backups backups, Duration now) {

    private static final Duration THOROUGH_EVERY = Duration.ofDays(7);
    /** More than the hour by which daylight saving makes a day longer. */
    private static final Duration LONGEST_PATIENCE = Duration.ofHours(2);

    private static final int OLDER_EVERY = 3;

    private static final Duration FIRST_RETRY = Duration.ofSeconds(10);
    private static final int RETRY_FACTOR = 3;
    private static final Duration LONGEST_BACKUP_RETRY = Duration.ofHours(1);
    /** Each attempt may restore the whole volume. */
    private static final Duration LONGEST_PROOF_RETRY = Duration.ofHours(12);

    static BackupSchedule of(ClusterState state, GuestState guest) {
        return new BackupSchedule(
                guest.spec().backup(), guest.backups(), state.clock().now());
    }

    /** One that failed is tried until it is made, also if a person asked for it. */
    boolean isBackupDue() {
        BackupRetry retry = times().makeRetry();
        return retry == null ? isItsTime() : mayRetry(retry, LONGEST_BACKUP_RETRY);
    }

    /** If no node tells the time of day, or its clock stands or goes back, log time takes over. */
    boolean isItsTime() {
        if (policy.at() == null) {
            return isOver(policy.every(), times().lastRegular());
        }
        Duration half = policy.every().dividedBy(2);
        Duration patience = half.compareTo(LONGEST_PATIENCE) < 0 ? half : LONGEST_PATIENCE;
        return times().dueSince() != null || isOver(policy.every().plus(patience), times().lastRegular());
    }

    /** Half way from due to late. */
    boolean isBackupOverdue() {
        return isBackupDue() && isOver(policy.every().plus(policy.every().dividedBy(2)), times().made());
    }

    boolean isThoroughDue() {
        return times().suspect() != null || isOver(THOROUGH_EVERY, times().thorough());
    }

    boolean isProofDue() {
        if (policy.prove() == null || backups.recent().isEmpty()) {
            return false;
        }
        boolean isNewAfterFailure = times().suspect() != null
                && !times().suspect().equals(backups.recent().getLast().id());
        return isNewAfterFailure || isOver(policy.prove(), times().proved());
    }

    boolean mayTryProof() {
        return isProofDue() && (times().proofRetry() == null || mayRetry(times().proofRetry(), LONGEST_PROOF_RETRY));
    }

    /** Backups that take longer than their interval are always due, and would never be proven. */
    boolean isProofFirst() {
        return times().ordered().equals(times().made())
                && times().heard().minus(times().made()).compareTo(policy.every()) >= 0;
    }

    boolean takesAnOlderBackup() {
        return times().suspect() == null && times().verdicts() % OLDER_EVERY == OLDER_EVERY - 1;
    }

    /** @param since null for never, which is longer ago than any time */
    boolean isOver(Duration time, Duration since) {
        return since == null || now.minus(since).compareTo(time) >= 0;
    }

    private boolean mayRetry(BackupRetry retry, Duration longest) {
        Duration wait = FIRST_RETRY;
        for (int i = 1; i < retry.count() && wait.compareTo(longest) < 0; i++) {
            wait = wait.multipliedBy(RETRY_FACTOR);
        }
        return isOver(wait.compareTo(longest) < 0 ? wait : longest, retry.at());
    }

    BackupTimes times() {
        return backups.times();
    }
}
