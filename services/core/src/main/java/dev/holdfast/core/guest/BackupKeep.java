package dev.holdfast.core.guest;

import dev.holdfast.core.builder.Buildable;
import dev.holdfast.core.builder.RecordBuilder;
import java.time.Duration;

/**
 * For how long thinning keeps one backup of each day, week and month. Each is 0 s to 30 years.
 *
 * @param daily how far back each day keeps a backup
 * @param weekly how far back each week keeps one
 * @param monthly how far back each month keeps one
 */
public record BackupKeep(Duration daily, Duration weekly, Duration monthly) implements Buildable<BackupKeep> {

    private static final Duration LONGEST = Duration.ofDays(30 * 366);

    public static final BackupKeep DEFAULT = builder().build();

    public BackupKeep {
        new Checks()
                .between("daily", daily, Duration.ZERO, LONGEST)
                .between("weekly", weekly, Duration.ZERO, LONGEST)
                .between("monthly", monthly, Duration.ZERO, LONGEST)
                .refuseIfAny();
    }

    public static RecordBuilder<BackupKeep> builder() {
        return RecordBuilder.of(BackupKeep.class)
                .set(BackupKeep::daily, Duration.ofDays(14))
                .set(BackupKeep::weekly, Duration.ofDays(56))
                .set(BackupKeep::monthly, Duration.ofDays(365));
    }
}
