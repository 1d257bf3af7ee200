package dev.holdfast.core.guest;

import dev.holdfast.core.builder.Buildable;
import dev.holdfast.core.builder.RecordBuilder;
import java.time.Duration;

/**
 * When a guest is probed and when silence counts.
 *
 * @param interval           from the start of one probe to the start of the next, 100 ms to 10 m
 * @param timeout            a probe without an answer for this long has failed, 50 ms to 1 m
 * @param failuresBeforeDown consecutive failures after which a guest that has answered is down, 1 to 100
 * @param startWithin        a guest that has not answered this long after its start is down, 1 s to 1 h
 */
public record ProbeTiming(Duration interval, Duration timeout, int failuresBeforeDown, Duration startWithin)
        implements Buildable<ProbeTiming> {

    /** What {@code startWithin} is at most. */
    private static final Duration LONGEST_START = Duration.ofHours(1);

    /** Every second, 1 s for an answer, down after 3 failures, 1 m to start. */
    public static final ProbeTiming DEFAULT = builder().build();

    public ProbeTiming {
        new Checks()
                .between("interval", interval, Duration.ofMillis(100), Duration.ofMinutes(10))
                .between("timeout", timeout, Duration.ofMillis(50), Duration.ofMinutes(1))
                .between("failuresBeforeDown", failuresBeforeDown, 1, 100)
                .between("startWithin", startWithin, Duration.ofSeconds(1), LONGEST_START)
                .refuseIfAny();
    }

    public static RecordBuilder<ProbeTiming> builder() {
        return RecordBuilder.of(ProbeTiming.class)
                .set(ProbeTiming::interval, Duration.ofSeconds(1))
                .set(ProbeTiming::timeout, Duration.ofSeconds(1))
                .set(ProbeTiming::failuresBeforeDown, 3)
                .set(ProbeTiming::startWithin, Duration.ofMinutes(1));
    }

    /**
     * With twice the time to start for each failure before: a database that was ended while it replayed its log begins
     * again from the same place, and comes to its end only if it is given longer.
     */
    public ProbeTiming after(int failures) {
        Duration longer = startWithin;
        for (int i = 0; i < failures && longer.compareTo(LONGEST_START) < 0; i++) {
            longer = longer.multipliedBy(2);
        }
        return with(ProbeTiming::startWithin, longer.compareTo(LONGEST_START) > 0 ? LONGEST_START : longer);
    }
}
