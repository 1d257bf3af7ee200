package dev.holdfast.broker;

import com.yammer.metrics.core.MetricsRegistry;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Has Kafka's meters tick together. Each of some hundreds has a timer of its own, which fires every 5 s, and waking for it costs far
 * more than the tick. They use a pool of that name if it is there already ({@code MetricsRegistry.newMeterTickThreadPool}), so one is
 * made first whose only thread rests between its rounds. Their counts are as ever; their rates are up to a second older.
 */
final class MeterTicks {

    private static final String POOL = "meter-tick";
    private static final Duration REST = Duration.ofSeconds(1);

    private MeterTicks() {}

    /** To be called before the first meter is made. */
    static void batch(MetricsRegistry registry) {
        registry.newScheduledThreadPool(1, POOL).scheduleWithFixedDelay(MeterTicks::rest, 0, 1, TimeUnit.NANOSECONDS);
    }

    private static void rest() {
        try {
            Thread.sleep(REST);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }
}
