package dev.holdfast.core.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RestartPauseTest {

    private final RestartPause pause = new RestartPause();

    @Test
    void itDoublesFromOneToThirtySeconds() {
        assertThat(IntStream.range(0, 7)
                        .mapToObj(_ -> pause.afterEnd(Duration.ZERO).toSeconds()))
                .containsExactly(1L, 2L, 4L, 8L, 16L, 30L, 30L);
    }

    @Test
    void whatLivedForOverAMinuteStartsFromTheBeginning() {
        pause.afterEnd(Duration.ZERO);

        assertThat(pause.afterEnd(Duration.ofSeconds(59))).hasSeconds(2);
        assertThat(pause.afterEnd(Duration.ofSeconds(61))).hasSeconds(1);
    }
}
