package dev.holdfast.cluster.wire;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the guard of a node says of its guests. People ask for it while the log stands still.
 *
 * @param onPromises whether promises alone keep its lease
 * @param unacknowledged the time since its newest acknowledged heartbeat was sent; zero unless it is armed
 * @param guests those that it runs
 */
public record GuardAnswer(String clusterId, boolean onPromises, Duration unacknowledged, List<String> guests) {

    public static final String PATH = "/promises";

    private static final Pattern TEXT = Pattern.compile(
            "cluster=(\\S+)\\s+onPromises=(true|false)\\s+unacknowledgedMs=(\\d{1,15})\\s+guests=([\\w.,-]*)(?:\\s.*)?",
            Pattern.DOTALL);

    public GuardAnswer {
        guests = List.copyOf(guests);
    }

    /** As a node serves it. A later release may add lines. */
    public String text() {
        return String.join(
                "\n",
                "cluster=" + clusterId,
                "onPromises=" + onPromises,
                "unacknowledgedMs=" + Math.max(0, unacknowledged.toMillis()),
                "guests=" + String.join(",", guests),
                "");
    }

    /** Empty for any other text, such as that of an older release. */
    public static Optional<GuardAnswer> parse(String text) {
        Matcher fields = TEXT.matcher(text);
        if (!fields.matches()) {
            return Optional.empty();
        }
        return Optional.of(new GuardAnswer(
                fields.group(1),
                Boolean.parseBoolean(fields.group(2)),
                Duration.ofMillis(Long.parseLong(fields.group(3))),
                fields.group(4).isEmpty() ? List.of() : List.of(fields.group(4).split(","))));
    }
}
