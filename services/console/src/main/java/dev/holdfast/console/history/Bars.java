package dev.holdfast.console.history;

import dev.holdfast.audit.timeline.Lanes;
import dev.holdfast.audit.timeline.Lanes.Kind;
import dev.holdfast.audit.timeline.Lanes.Lane;
import dev.holdfast.audit.timeline.Lanes.Span;
import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.console.page.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Lays out the spans of a lane as bars. An outage of seconds must be visible in a day. */
public final class Bars {

    /** In percent of the lane: two or three pixels on a phone. */
    private static final double LEAST_WIDTH = 0.9;

    private static final int MOST_IN_WORDS = 12;
    private static final List<Kind> BETTER_TO_WORSE = List.of(Kind.WELL, Kind.OFF, Kind.UNCERTAIN, Kind.DOWN);

    private Bars() {}

    /**
     * One bar.
     *
     * @param x in percent, as is {@code width}
     * @param look its CSS class
     * @param title its state and times
     */
    public record Bar(String x, String width, String look, String says, String title) {}

    /** Joins neighbours that are too short to be drawn into one span of their worst kind. */
    static Lanes drawable(Lanes lanes) {
        Duration least = Duration.ofMillis((long) (millis(lanes.from(), lanes.to()) * LEAST_WIDTH / 100));
        List<Lane> drawn = lanes.lanes().stream()
                .map(lane -> new Lane(lane.name(), lane.guest(), joined(lane.spans(), least)))
                .toList();
        return new Lanes(lanes.from(), lanes.to(), drawn, List.of());
    }

    static Lane masked(Lane lane, Secrets secrets) {
        return new Lane(
                lane.name(),
                lane.guest(),
                lane.spans().stream()
                        .map(span -> new Span(span.from(), span.to(), span.kind(), secrets.masked(span.says())))
                        .toList());
    }

    /** The last span is the present state, and stays as it is. */
    private static List<Span> joined(List<Span> spans, Duration least) {
        List<Span> joined = new ArrayList<>();
        int next = 0;
        while (next < spans.size()) {
            int first = next++;
            Instant limit = spans.get(first).from().plus(least);
            while (next < spans.size() - 1 && spans.get(next).to().isBefore(limit)) {
                next++;
            }
            List<Span> group = spans.subList(first, next);
            Span worst = Collections.max(group, Comparator.comparing(span -> BETTER_TO_WORSE.indexOf(span.kind())));
            String more = group.size() == 1 ? "" : " (the worst of " + group.size() + " states)";
            String says = worst.says() + more;
            joined.add(new Span(group.getFirst().from(), group.getLast().to(), worst.kind(), says));
        }
        return joined;
    }

    public static List<Bar> of(Timeline timeline, Lane lane) {
        List<Span> spans = lane.spans();
        double least = Math.min(LEAST_WIDTH, 100.0 / spans.size());
        double[] edges = new double[spans.size() + 1];
        edges[0] = share(timeline, spans.getFirst().from());
        for (int i = 0; i < spans.size(); i++) {
            edges[i + 1] = Math.max(share(timeline, spans.get(i).to()), edges[i] + least);
        }
        edges[spans.size()] = Math.min(100, edges[spans.size()]);
        for (int i = spans.size() - 1; i >= 0; i--) {
            edges[i] = Math.max(0, Math.min(edges[i], edges[i + 1] - least));
        }
        List<Bar> bars = new ArrayList<>();
        for (int i = 0; i < spans.size(); i++) {
            Span span = spans.get(i);
            bars.add(new Bar(
                    percent(edges[i]),
                    percent(edges[i + 1] - edges[i]),
                    "is-" + span.kind().name().toLowerCase(Locale.ROOT),
                    says(lane, span),
                    inWords(lane, span)));
        }
        return bars;
    }

    /** The lane for people who do not see it. */
    public static String inWords(Lane lane) {
        int leftOut = Math.max(0, lane.spans().size() - MOST_IN_WORDS);
        return lane.spans().stream()
                .skip(leftOut)
                .map(span -> inWords(lane, span))
                .collect(Collectors.joining(
                        "; ", lane.name() + ": " + (leftOut == 0 ? "" : leftOut + " earlier states, then "), ""));
    }

    private static String inWords(Lane lane, Span span) {
        return says(lane, span) + " from " + Times.time(span.from()) + " to " + Times.time(span.to());
    }

    private static String says(Lane lane, Span span) {
        return lane.guest() && span.kind() == Kind.WELL ? "on " + span.says() : span.says();
    }

    /** Where that time is, in percent. */
    public static String x(Timeline timeline, Instant at) {
        return percent(share(timeline, at));
    }

    private static double share(Timeline timeline, Instant at) {
        return 100 * timeline.axis().share(at);
    }

    private static long millis(Instant from, Instant to) {
        return Duration.between(from, to).toMillis();
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, "%.2f%%", share);
    }
}
