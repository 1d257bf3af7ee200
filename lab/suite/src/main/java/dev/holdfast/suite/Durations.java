package dev.holdfast.suite;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Times as people type and read them. */
final class Durations {

    static final String EXAMPLES = "write it as 90s, 60m or 2h";

    private static final Pattern TIME = Pattern.compile("(\\d{1,6})\\s*(s|m|min|h)");

    private Durations() {}

    static Optional<Duration> parse(String text) {
        Matcher time = TIME.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!time.matches()) {
            return Optional.empty();
        }
        long amount = Long.parseLong(time.group(1));
        return Optional.of(
                switch (time.group(2)) {
                    case "s" -> Duration.ofSeconds(amount);
                    case "h" -> Duration.ofHours(amount);
                    default -> Duration.ofMinutes(amount);
                });
    }

    static String text(Duration time) {
        return time.toSeconds() < 120
                ? time.toSeconds() + " s"
                : String.format(Locale.ROOT, "%.1f min", time.toSeconds() / 60.0);
    }
}
