package dev.holdfast.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ScrubPaceTest {
    private static final int BLOCK = 64 << 10;

    private long now;
    private boolean isBusy;
    private final ScrubPace pace = new ScrubPace(() -> now, () -> isBusy, rest -> now += rest.toNanos());

    private Duration read16MiB(Duration perBlock) {
        for (int block = 0; block < 256; block++) {
            now += perBlock.toNanos();
            pace.read(BLOCK);
        }
        return Duration.ofNanos(now);
    }

    @Test
    void aFastDiskIsReadAtTheStatedRate() {
        assertThat(read16MiB(Duration.ofNanos(100_000))).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void aSlowDiskIsLeftAloneNineTenthsOfTheTime() {
        assertThat(read16MiB(Duration.ofMillis(10))).isEqualTo(Duration.ofMillis(25_600));
    }

    @Test
    void besideOtherWorkItCrawlsButGoesOn() {
        isBusy = true;
        assertThat(read16MiB(Duration.ZERO)).isEqualTo(Duration.ofSeconds(16));
    }
}
