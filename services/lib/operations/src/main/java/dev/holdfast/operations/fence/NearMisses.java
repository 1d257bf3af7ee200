package dev.holdfast.operations.fence;

import dev.holdfast.view.output.Span;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Warns of nodes that came close to losing their power although they were healthy. */
public final class NearMisses {

    private static final Pattern SERIES =
            Pattern.compile("(?m)^holdfast_silence_max_seconds\\{node=\"([^\"]+)\",?} (\\d{1,6}(?:\\.\\d+)?)$");

    private NearMisses() {}

    /**
     * @param scrapes what each node answered on /metrics
     * @param nodes the nodes to speak of
     */
    public static List<String> warnings(List<String> scrapes, List<String> nodes, Duration patience) {
        Map<String, Duration> longest = new TreeMap<>();
        scrapes.stream()
                .flatMap(text -> SERIES.matcher(text).results())
                .forEach(series -> longest.merge(
                        series.group(1),
                        Duration.ofMillis(Math.round(Double.parseDouble(series.group(2)) * 1000)),
                        (one, other) -> one.compareTo(other) > 0 ? one : other));
        return longest.entrySet().stream()
                .filter(node -> nodes.contains(node.getKey())
                        && node.getValue().multipliedBy(2).compareTo(patience) > 0)
                .map(node -> "Warning: within the last 24 h, " + node.getKey() + " was silent for "
                        + Span.of(node.getValue()) + " and came back. That is over half of patience ("
                        + Span.of(patience) + "). Find the cause, or raise patience.")
                .toList();
    }
}
