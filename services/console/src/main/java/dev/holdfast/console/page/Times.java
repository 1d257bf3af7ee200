package dev.holdfast.console.page;

import dev.holdfast.view.output.Span;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Pattern;

/** Times and ages as pages write them. Times of day are in the console's zone. */
public final class Times {

    private static final DateTimeFormatter TIME = format("HH:mm:ss");
    private static final DateTimeFormatter FULL = format("d MMM uuuu HH:mm:ss");
    private static final DateTimeFormatter DAY = format("d MMM");
    private static final DateTimeFormatter ZONE = format("z");
    private static final DateTimeFormatter WHOLE = format("d MMM uuuu, HH:mm:ss z");

    private static final Pattern MILLIS = Pattern.compile("(?<![\\w.])(\\d{4,15}) ms\\b");

    private Times() {}

    private static DateTimeFormatter format(String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).withZone(ZoneId.systemDefault());
    }

    /** {@code 03:12:31}, for a list whose heading names the zone. */
    public static String time(Instant at) {
        return TIME.format(at);
    }

    /** {@code 18 Dec 2026 03:12:31}, where the page names the zone. */
    public static String full(Instant at) {
        return FULL.format(at);
    }

    /** {@code 18 Dec}; empty if that is the day of {@code now}. */
    public static String otherDay(Instant at, Instant now) {
        ZoneId zone = DAY.getZone();
        return LocalDate.ofInstant(at, zone).equals(LocalDate.ofInstant(now, zone)) ? "" : DAY.format(at);
    }

    public static String zone(Instant at) {
        return ZONE.format(at);
    }

    /** {@code 03:12:31 UTC}, after its day if that is not the day of {@code now}. */
    public static String moment(Instant at, Instant now) {
        return (otherDay(at, now) + " " + time(at) + " " + zone(at)).strip();
    }

    /** {@code 18 Dec 2026, 03:12:31 UTC}. */
    public static String whole(Instant at) {
        return WHOLE.format(at);
    }

    /** The text with {@code 12.1 s} for {@code 12148 ms}: stored sentences count in milliseconds. */
    static String inSeconds(String text) {
        return MILLIS.matcher(text)
                .replaceAll(found -> Span.of(Duration.ofMillis(Long.parseLong(found.group(1))))
                        .replace(" m", " min")
                        .replace(".0 s", " s"));
    }

    /** {@code 0.4 s}, {@code 14 s}, {@code 6 h 28 min}: as {@code console.js} goes on counting it. */
    public static String age(Duration age) {
        long millis = Math.max(0, age.toMillis());
        if (millis < 10_000) {
            return millis / 1_000 + "." + millis % 1_000 / 100 + " s";
        }
        return millis < 60_000 ? age.toSeconds() + " s" : Span.of(age).replace(" m", " min");
    }
}
