package dev.holdfast.broker;

import static org.assertj.core.api.Assertions.assertThat;

import com.yammer.metrics.core.MetricsRegistry;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Notices a release of the library that names its pool otherwise. */
@Timeout(60)
class MeterTicksTest {

    private final MetricsRegistry registry = new MetricsRegistry();

    @AfterEach
    void end() {
        registry.shutdown();
    }

    @Test
    void metersTickInTheOneThreadThatRestsAndGetTheirTurn() throws Exception {
        MeterTicks.batch(registry);
        for (int meter = 0; meter < 10; meter++) {
            registry.newMeter(getClass(), "meter-" + meter, "requests", TimeUnit.SECONDS);
        }

        var pool = (ScheduledThreadPoolExecutor) registry.newScheduledThreadPool(2, "meter-tick");

        assertThat(pool.getCorePoolSize()).isOne();
        assertThat(pool.submit(() -> pool.getQueue().size()).get()).isEqualTo(11);
    }
}
