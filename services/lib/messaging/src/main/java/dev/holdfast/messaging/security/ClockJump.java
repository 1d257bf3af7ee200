package dev.holdfast.messaging.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * A node has found all its certificates expired, more than a year after it wrote them. Its host was off for that long, or its clock is
 * wrong, and it cannot tell which. So for 30 days it also takes certificates that ended within the jump.
 *
 * @param from when those certificates were written
 * @param to what the clock showed when it found them
 */
public record ClockJump(Instant from, Instant to) {
    /** A shorter time is an outage, whatever the lifetime of certificates is. */
    public static final Duration SHORTEST = Duration.ofDays(365);

    private static final Duration DOUBTED_FOR = Duration.ofDays(30);

    /** Where a node notes it. */
    public static Path beside(Path authority) {
        return authority.resolveSibling("clock-jump");
    }

    /** Empty unless one is noted, and the clock is still within the 30 days after it. */
    public static Optional<ClockJump> recent(Path file, Instant now) {
        try {
            String[] times = Files.readString(file).strip().split(" ", 2);
            return Optional.of(new ClockJump(Instant.parse(times[0]), Instant.parse(times[times.length - 1])))
                    .filter(jump -> !now.isBefore(jump.to) && now.isBefore(jump.to.plus(DOUBTED_FOR)));
        } catch (IOException | DateTimeParseException none) {
            return Optional.empty();
        }
    }

    /** As {@link #recent} reads it. */
    public String text() {
        return from + " " + to + "\n";
    }

    /** Whether that time was jumped over. */
    boolean covers(Instant time) {
        return time.isAfter(from) && time.isBefore(to);
    }
}
