package dev.holdfast.core.guest;

import java.time.Duration;

/**
 * Where and how often a guest is backed up.
 *
 * @param to the name of a target; its address and password are in a file on each node
 * @param every log time from one backup to the next, 10 s to 366 days
 * @param keep what thinning at the target keeps
 * @param prove log time from one test restore to the next, 10 s to 366 days; {@code null} means never
 * @param at time of day of a backup, as 02:30; {@code null} means any time
 * @param zone time zone of that time
 */
public record BackupPolicy(String to, Duration every, BackupKeep keep, Duration prove, String at, String zone) {

    public static final Duration DEFAULT_EVERY = Duration.ofHours(24);
    public static final Duration DEFAULT_PROVE = Duration.ofDays(7);

    private static final Duration SHORTEST = Duration.ofSeconds(10);
    private static final Duration LONGEST = Duration.ofDays(366);

    public BackupPolicy {
        Checks checks = new Checks()
                .name("to", to)
                .between("every", every, SHORTEST, LONGEST)
                .given("keep", keep);
        if (prove != null) {
            checks.between("prove", prove, SHORTEST, LONGEST);
        }
        checks.refuseIfAny();
    }

    /** One without a time of day. */
    public BackupPolicy(String to, Duration every, BackupKeep keep, Duration prove) {
        this(to, every, keep, prove, null, null);
    }
}
