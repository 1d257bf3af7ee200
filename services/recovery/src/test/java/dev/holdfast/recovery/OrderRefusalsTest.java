package dev.holdfast.recovery;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OrderRefusalsTest {
    private final OrderRefusals refusals = new OrderRefusals();

    private void refuse(int fromSecond, int toSecond, boolean onPromises) {
        IntStream.rangeClosed(fromSecond, toSecond).forEach(second -> refusals.refused(onPromises, ofSeconds(second)));
    }

    @Test
    void aLogThatRefusesTheWholeNodeIsNoFailureOfRecovery() {
        refuse(0, 2, false);
        refuse(3, 600, true);

        assertThat(refusals.lasts(ofSeconds(600))).isFalse();
    }

    @Test
    void aMinuteOfRefusalsOnAMovingLogCountsUntilTheyEnd() {
        refuse(0, 60, false);
        assertThat(refusals.lasts(ofSeconds(60))).isFalse();

        refuse(61, 75, false);
        refuse(76, 300, true);
        assertThat(refusals.lasts(ofSeconds(300))).isTrue();
        assertThat(refusals.lasts(ofSeconds(311))).isFalse();
    }
}
