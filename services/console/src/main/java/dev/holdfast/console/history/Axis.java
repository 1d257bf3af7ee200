package dev.holdfast.console.history;

import dev.holdfast.console.page.Times;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/** The time axis of the timeline and the slider, in the zone of the console's machine. */
public final class Axis {

    private static final List<Integer> STEP_SECONDS =
            List.of(1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 14_400);
    private static final int MOST_TICKS = 6;

    private Axis() {}

    /** How far the zone is ahead of UTC then, in seconds. */
    public static int offset(Instant at) {
        return ZoneId.systemDefault().getRules().getOffset(at).getTotalSeconds();
    }

    /** A label of a time axis. */
    public record Tick(Instant at, String label) {}

    /** A few round times between the two. None is so near the end that its label would be cut. */
    public static List<Tick> ticks(Instant from, Instant to) {
        long seconds = Duration.between(from, to).toSeconds();
        int step = STEP_SECONDS.stream()
                .filter(each -> seconds <= (long) each * MOST_TICKS)
                .findFirst()
                .orElse(STEP_SECONDS.getLast());
        long first = Math.ceilDiv(from.getEpochSecond() + 1 + offset(from), step) * step - offset(from);
        List<Tick> ticks = new ArrayList<>();
        for (long second = first; second <= to.getEpochSecond() - seconds / 12; second += step) {
            Instant at = Instant.ofEpochSecond(second);
            ticks.add(new Tick(at, step < 60 ? Times.time(at) : Times.minute(at)));
        }
        return ticks;
    }
}
