package dev.holdfast.core.backup;

import dev.holdfast.core.guest.BackupPolicy;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The moments that {@code backup.at} names. For nodes and for people, never for a decision: it depends on the JVM's time zones.
 *
 * <p>A time that daylight saving skips comes an hour later, and one that it repeats comes only the first time.
 *
 * @param first the local time from which all others are a multiple of {@code every}
 */
public record BackupCalendar(LocalDateTime first, Duration every, ZoneId zone) {

    /** So weekly backups are made on Sundays. */
    private static final LocalDate A_SUNDAY = LocalDate.of(1970, 1, 4);

    private static final Duration LARGEST_SHIFT = Duration.ofHours(2);

    /** Empty without a time of day, or if this JVM does not know the zone. */
    public static Optional<BackupCalendar> of(BackupPolicy policy) {
        if (policy == null || policy.at() == null) {
            return Optional.empty();
        }
        return zoneOf(policy.zone() == null ? "UTC" : policy.zone())
                .map(zone -> new BackupCalendar(A_SUNDAY.atTime(LocalTime.parse(policy.at())), policy.every(), zone));
    }

    /** Empty if this JVM does not know it. */
    public static Optional<ZoneId> zoneOf(String name) {
        try {
            return Optional.of(ZoneId.of(name));
        } catch (DateTimeException unknown) {
            return Optional.empty();
        }
    }

    /** The last one that has come. */
    public Instant last(Instant now) {
        return around(now)
                .filter(time -> !time.isAfter(now))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    public Instant next(Instant now) {
        return around(now).filter(now::isBefore).min(Comparator.naturalOrder()).orElseThrow();
    }

    private Stream<Instant> around(Instant now) {
        long passed =
                Duration.between(first, LocalDateTime.ofInstant(now, zone)).dividedBy(every);
        long reach = LARGEST_SHIFT.dividedBy(every) + 2;
        return LongStream.rangeClosed(passed - reach, passed + reach)
                .mapToObj(number ->
                        first.plus(every.multipliedBy(number)).atZone(zone).toInstant());
    }
}
