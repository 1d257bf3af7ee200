package dev.holdfast.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TicksTest {

    private final Semaphore ticked = new Semaphore(0);
    private final Ticks ticks = new Ticks("test", () -> Duration.ofHours(1), ticked::release);

    @AfterEach
    void end() {
        ticks.endNow();
    }

    @Test
    void anEarlyTickDoesNotWaitForTheInterval() throws InterruptedException {
        ticks.begin();
        ticked.acquire();

        ticks.early();
        ticks.early();

        ticked.acquire(2);
        assertThat(ticked.availablePermits()).isZero();
    }

    @Test
    void thereIsNoEarlyTickAfterTheEnd() throws InterruptedException {
        ticks.begin();
        ticked.acquire();
        ticks.end();

        ticks.early();

        assertThat(ticked.availablePermits()).isZero();
    }
}
