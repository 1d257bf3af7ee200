package dev.holdfast.core.fence;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalAdjusters;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * When the levels are tested again: on one day of January, April, July and October, by a node's wall clock.
 *
 * @param week which such weekday of the month: 1 to 4, or -1 for the last
 */
public record Retest(int week, DayOfWeek day, LocalTime time) {

    private static final List<String> WEEKS = List.of("first", "second", "third", "fourth");
    private static final Pattern FORM =
            Pattern.compile("(first|second|third|fourth|last) +([a-z]+) +([01]?\\d|2[0-3]):([0-5]\\d)");
    private static final int MONTHS = 3;

    /** @throws IllegalArgumentException with the form that is expected */
    public static Retest parse(String text) {
        Matcher parts = FORM.matcher(text.strip().toLowerCase(Locale.ROOT));
        Optional<DayOfWeek> day = parts.matches()
                ? Arrays.stream(DayOfWeek.values())
                        .filter(one -> one.name().equalsIgnoreCase(parts.group(2)))
                        .findFirst()
                : Optional.empty();
        if (day.isEmpty()) {
            throw new IllegalArgumentException("'" + text + "' is no day of a quarter. Write first, second, third, "
                    + "fourth or last, a weekday and a time, such as 'first sunday 03:00'");
        }
        return new Retest(
                "last".equals(parts.group(1)) ? -1 : WEEKS.indexOf(parts.group(1)) + 1,
                day.get(),
                LocalTime.of(Integer.parseInt(parts.group(3)), Integer.parseInt(parts.group(4))));
    }

    /** The first beginning of tests after that moment. */
    public LocalDateTime next(LocalDateTime now) {
        LocalDateTime own = inQuarterOf(now.toLocalDate());
        return own.isAfter(now) ? own : inQuarterOf(now.toLocalDate().plusMonths(MONTHS));
    }

    /** When the tests began that may be asked for now; empty outside the 24 hours that follow such a beginning. */
    public Optional<LocalDateTime> open(LocalDateTime now) {
        return Optional.of(inQuarterOf(now.toLocalDate()))
                .filter(begin -> !now.isBefore(begin) && now.isBefore(begin.plusDays(1)));
    }

    /** Such as 2027q1. */
    public static String quarter(LocalDateTime moment) {
        return moment.getYear() + "q" + moment.get(IsoFields.QUARTER_OF_YEAR);
    }

    private LocalDateTime inQuarterOf(LocalDate date) {
        return date.with(IsoFields.DAY_OF_QUARTER, 1)
                .with(TemporalAdjusters.dayOfWeekInMonth(week, day))
                .atTime(time);
    }
}
