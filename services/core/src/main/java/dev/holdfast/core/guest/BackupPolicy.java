package dev.holdfast.core.guest;

import dev.holdfast.core.builder.Buildable;
import dev.holdfast.core.builder.RecordBuilder;
import java.time.Duration;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Where and how often a guest is backed up.
 *
 * @param to the name of a target; its address and password are in a file on each node
 * @param every log time from one backup to the next, 10 s to 366 days
 * @param keep what thinning at the target keeps
 * @param prove log time from one test restore to the next, 10 s to 366 days; {@code null} means never
 * @param at time of day of a backup, as 02:30; {@code null} means any time
 * @param zone time zone of that time; {@code null} means UTC. Only its form is checked here: which zones exist differs between JVMs
 */
public record BackupPolicy(String to, Duration every, BackupKeep keep, Duration prove, String at, String zone)
        implements Buildable<BackupPolicy> {

    public static final Duration DEFAULT_EVERY = Duration.ofHours(24);
    public static final Duration DEFAULT_PROVE = Duration.ofDays(7);

    private static final Pattern TIME_OF_DAY = Pattern.compile("([01]\\d|2[0-3]):[0-5]\\d");
    private static final Pattern ZONE = Pattern.compile("[A-Za-z0-9/_:+-]{1,64}");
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
        if (at != null) {
            checks.that(
                    TIME_OF_DAY.matcher(at).matches(),
                    "at",
                    at,
                    "must be a time of day in quotes, \"00:00\" to \"23:59\"");
            checks.that(
                    every == null || fitsDays(every),
                    "every",
                    every == null ? null : DurationText.of(every),
                    "must be whole days beside 'at', or whole minutes that divide a day, for example 7d or 6h");
        }
        if (zone != null) {
            checks.that(
                    ZONE.matcher(zone).matches(),
                    "zone",
                    zone,
                    "must be a time zone, for example Europe/Berlin or UTC");
        }
        checks.refuseIfAny();
    }

    public static RecordBuilder<BackupPolicy> builder() {
        return RecordBuilder.of(BackupPolicy.class)
                .set(BackupPolicy::every, DEFAULT_EVERY)
                .set(BackupPolicy::keep, BackupKeep.DEFAULT)
                .set(BackupPolicy::prove, DEFAULT_PROVE);
    }

    private static boolean fitsDays(Duration every) {
        long minutes = every.toMinutes();
        long day = Duration.ofDays(1).toMinutes();
        return minutes > 0 && every.equals(Duration.ofMinutes(minutes)) && (minutes % day == 0 || day % minutes == 0);
    }

    /** Whether both have their backups at the same moments. */
    public boolean hasTimesOf(BackupPolicy other) {
        return every.equals(other.every) && Objects.equals(at, other.at) && Objects.equals(zone, other.zone);
    }
}
