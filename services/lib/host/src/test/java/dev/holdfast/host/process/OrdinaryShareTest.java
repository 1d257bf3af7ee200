package dev.holdfast.host.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class OrdinaryShareTest {
    private static final Duration PIECE = Duration.ofMillis(20);

    private final OrdinaryShare share = new OrdinaryShare(Thread.currentThread());

    @Test
    void nobodyRestsWhileAProcessorIsFree() {
        assertThat(share.restAfter(PIECE, PIECE, PIECE, 0.5)).isZero();
        assertThat(share.restAfter(PIECE, PIECE, PIECE, 1)).isZero();
    }

    @Test
    void oneOfFourThreadsOnAProcessorRestsThreeTimesAsLongAsItRuns() {
        Duration rest = share.restAfter(PIECE, PIECE, PIECE, 4);
        assertThat(rest).isEqualTo(PIECE.multipliedBy(3));
        assertThat(share.restAfter(PIECE, PIECE, PIECE.plus(rest), 4)).isEqualTo(rest);
    }

    @Test
    void manyThreadsOfLittleWeightCountOnlyAsFarAsTheyDelayIt() {
        Duration waited = Duration.ofMillis(1);
        assertThat(share.restAfter(PIECE, waited, PIECE.plus(waited), 50)).isEqualTo(Duration.ofMillis(9));
    }

    @Test
    void aThreadThatHasWaitedAlreadyDoesNotRestToo() {
        assertThat(share.restAfter(PIECE, PIECE, PIECE.multipliedBy(4), 4)).isZero();
    }

    @Test
    void neitherRestNorCreditGrowsWithoutLimit() {
        share.restAfter(Duration.ZERO, Duration.ZERO, Duration.ofHours(1), 4);
        assertThat(share.restAfter(Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofSeconds(1), 4))
                .isEqualTo(Duration.ofMillis(200));
    }
}
