package dev.holdfast.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class CopyProgressTest {

    @Test
    void progressTellsWhatIsLeft() {
        assertThat(CopyProgress.text("system.raw", 25L << 30, 100L << 30, Duration.ofMinutes(10)))
                .isEqualTo("system.raw: 25 %, 25 GiB of 100 GiB, 30 m left");
    }
}
