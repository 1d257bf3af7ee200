package dev.holdfast.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The pauses between failed transfers. */
@NullMarked
class BackOffTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Test
    void aFailingTargetIsLeftAloneEverLongerButNeverLongerThanTheInterval() {
        assertThat(IntStream.of(1, 2, 3, 4, 5, 6, 1000)
                        .mapToObj(failures -> BackOff.after(failures, MINUTE).toSeconds()))
                .containsExactly(1L, 2L, 4L, 8L, 15L, 15L, 15L);
        assertThat(BackOff.after(1000, Duration.ofSeconds(3))).isEqualTo(Duration.ofSeconds(3));
        assertThat(BackOff.after(1, Duration.ofSeconds(1))).isEqualTo(Duration.ofSeconds(1));
    }
}
