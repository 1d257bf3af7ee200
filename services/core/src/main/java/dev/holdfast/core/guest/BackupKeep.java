package dev.holdfast.core.guest;

import java.time.Duration;

/**
 * For how long thinning keeps one backup of each day, week and month. Each is 0 s to 30 years.
 *
 * @param daily how far back each day keeps a backup
 * @param weekly how far back each week keeps one
 * @param monthly how far back each month keeps one
 */
public record BackupKeep(Duration daily, Duration weekly, Duration monthly) {

    private static final Duration LONGEST = Duration.ofDays(30 * 366);

    public static final BackupKeep DEFAULT =
            new BackupKeep(Duration.ofDays(14), Duration.ofDays(56), Duration.ofDays(365));

    public BackupKeep {
        new Checks()
                .between("daily", daily, Duration.ZERO, LONGEST)
                .between("weekly", weekly, Duration.ZERO, LONGEST)
                .between("monthly", monthly, Duration.ZERO, LONGEST)
                .refuseIfAny();
    }
}
