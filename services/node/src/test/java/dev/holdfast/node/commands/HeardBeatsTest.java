package dev.holdfast.node.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class HeardBeatsTest {
    private final HeardBeats beats = new HeardBeats();

    @Test
    void aCommandHasAHeartbeatSentAndOnlyOneWhileTheLogStandsStill() throws InterruptedException {
        AtomicInteger sent = new AtomicInteger();
        beats.sendEarlyWith(sent::incrementAndGet);
        beats.heard();

        for (int command = 0; command < 4; command++) {
            long end = System.nanoTime() + Duration.ofMillis(250).toNanos();
            assertThat(beats.awaitMoreThan(beats.count(), end)).isFalse();
        }

        assertThat(sent).hasValue(1);
    }
}
