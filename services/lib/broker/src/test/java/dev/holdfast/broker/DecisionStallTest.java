package dev.holdfast.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A broker looks four times a second. */
class DecisionStallTest {

    private static final Duration LOOK = Duration.ofMillis(250);
    private static final Duration BEAT = Duration.ofMillis(500);

    private final DecisionStall stall = new DecisionStall();
    private Duration now = Duration.ofHours(1);
    private Duration handedOut = Duration.ZERO;
    private long logEnd;
    private long committed;
    private long uncommitted;

    @BeforeEach
    void somethingWasJustCommitted() {
        commit();
    }

    @Test
    void threeSecondsOfHeartbeatsWithoutACommitAreAStall() {
        assertThat(millisUntilStalled()).isEqualTo(3_000);
    }

    @Test
    void anIdleClusterIsNeverStalled() {
        for (int look = 1; look < 1_000; look++) {
            logEnd += look % 2;
            committed += look % 8 == 0 ? 1 : 0;
            assertThat(look()).isFalse();
        }
    }

    @Test
    void heartbeatsThatAreSetFarApartAreNoStall() {
        for (int look = 1; look < 1_000; look++) {
            now = now.plus(LOOK);
            logEnd += look % 20 == 0 ? 3 : 0;
            committed += look % 20 == 6 ? 1 : 0;
            DecisionStall.Sighting sighting = new DecisionStall.Sighting(now, logEnd, committed, committed, handedOut);
            assertThat(stall.isStalled(sighting, Duration.ofSeconds(5))).isFalse();
        }
    }

    @Test
    void afterAStandstillTheDecisionMakerHasTimeToFindTheNewLeader() {
        for (int look = 0; look < 1_000; look++) {
            logEnd += look < 10 ? 1 : 0;
            assertThat(look()).isFalse();
        }

        assertThat(millisUntilStalled()).isEqualTo(2_250);
        assertThat(stall.movedFor()).isLessThan(Duration.ofSeconds(6));
    }

    @Test
    void whoHasJustGotTheTaskIsGivenLonger() {
        handedOut = now.plusSeconds(2);

        assertThat(millisUntilStalled()).isEqualTo(6_000);
    }

    @Test
    void aCommitThatHasBegunIsGivenTimeToEnd() {
        for (int look = 1; look <= 8; look++) {
            logEnd++;
            uncommitted += look / 8;
            assertThat(look()).isFalse();
        }

        assertThat(millisUntilStalled()).isEqualTo(2_500);
    }

    @Test
    void eachRemovalDoublesThePatienceUntilSomethingIsCommitted() {
        stall.removed();
        assertThat(millisUntilStalled()).isEqualTo(6_000);
        stall.removed();
        assertThat(millisUntilStalled()).isEqualTo(12_000);
        commit();
        assertThat(millisUntilStalled()).isEqualTo(3_000);
    }

    private void commit() {
        committed++;
        logEnd++;
        look();
    }

    private long millisUntilStalled() {
        Duration begun = now;
        do {
            logEnd++;
        } while (!look() && now.minus(begun).toMinutes() < 10);
        return now.minus(begun).toMillis();
    }

    private boolean look() {
        now = now.plus(LOOK);
        return stall.isStalled(
                new DecisionStall.Sighting(now, logEnd, committed, committed + uncommitted, handedOut), BEAT);
    }
}
