package dev.holdfast.view.timeline;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The time axis of a timeline, in the console and in a picture. */
public record Axis(Instant from, Instant to, ZoneId zone) {

    private static final int MINUTE = 60;
    private static final int HOUR = 3_600;
    private static final int DAY = 86_400;
    private static final List<Integer> STEP_SECONDS =
            List.of(1, 2, 5, 10, 15, 30, MINUTE, 120, 300, 600, 900, 1_800, HOUR, 2 * HOUR, 4 * HOUR, 12 * HOUR);
    private static final int MOST_TICKS = 6;

    /** A label of the axis. */
    public record Tick(Instant at, String label) {}

    /** How far the zone is ahead of UTC at the end, in seconds. */
    public int offset() {
        return zone.getRules().getOffset(to).getTotalSeconds();
    }

    /** A few times that are round in the zone. None is so near the end that its label would be cut. */
    public List<Tick> ticks() {
        long seconds = Duration.between(from, to).toSeconds();
        long step = STEP_SECONDS.stream()
                .mapToLong(Integer::longValue)
                .filter(each -> seconds <= each * MOST_TICKS)
                .findFirst()
                .orElse(Math.ceilDiv(seconds, MOST_TICKS * DAY) * DAY);
        DateTimeFormatter label =
                DateTimeFormatter.ofPattern(pattern(step), Locale.ENGLISH).withZone(zone);
        long first = Math.ceilDiv(from.getEpochSecond() + 1 + offset(), step) * step;
        long last = to.getEpochSecond() - seconds / (2 * MOST_TICKS) + offset();
        List<Tick> ticks = new ArrayList<>();
        for (long local = first; local <= last; local += step) {
            // Midnight moves with summer time.
            Instant at = step < DAY
                    ? Instant.ofEpochSecond(local - offset())
                    : LocalDate.ofEpochDay(local / DAY).atStartOfDay(zone).toInstant();
            ticks.add(new Tick(at, label.format(at)));
        }
        return ticks;
    }

    private static String pattern(long step) {
        if (step >= DAY) {
            return "d MMM yyyy";
        }
        return step >= MINUTE ? "HH:mm" : "HH:mm:ss";
    }

    /** Where that time is, from 0 at the start to 1 at the end. */
    public double share(Instant at) {
        return (double) Duration.between(from, at).toMillis()
                / Math.max(1, Duration.between(from, to).toMillis());
    }
}
