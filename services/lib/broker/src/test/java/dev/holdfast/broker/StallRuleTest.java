package dev.holdfast.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class StallRuleTest {

    private static final int LEADER = 1;
    private static final int OTHER = 2;

    private final StallRule rule = new StallRule(Duration.ofMillis(1_500));
    private long millis;
    private long end;

    @Test
    void aLogThatStandsStillLongerThanTheLimitGetsAnotherLeader() {
        beatFor(70_000);

        assertThat(lookFor(1_500, true, LEADER)).isFalse();
        assertThat(lookFor(200, true, LEADER)).isTrue();
    }

    @Test
    void aDiskThatTakesTwoSecondsForEachWriteCountsAsOneThatHangs() {
        beatFor(70_000);
        lookFor(1_000, true, LEADER);
        end++;

        assertThat(lookFor(2_000, true, LEADER)).isTrue();
    }

    @Test
    void aNewControllerActsAtOnceOnAStallThatItHasSeen() {
        beatFor(70_000);

        assertThat(lookFor(2_000, false, LEADER)).isFalse();
        assertThat(lookFor(100, true, LEADER)).isTrue();
    }

    @Test
    void aLeaderThatHasOnlyJustBegunIsReplacedToo() {
        beatFor(70_000);
        assertThat(lookFor(2_000, true, LEADER)).isTrue();

        assertThat(lookFor(200, true, OTHER)).isFalse();
        end++;

        assertThat(lookFor(1_400, true, OTHER)).isFalse();
        assertThat(lookFor(300, true, OTHER)).isTrue();
    }

    @Test
    void eachLeaderHasTheWholeLimitAndADeadOneIsLeftToKafka() {
        beatFor(70_000);
        assertThat(lookFor(1_400, true, LEADER)).isFalse();
        assertThat(lookFor(1_400, true, OTHER)).isFalse();
        assertThat(lookFor(10_000, true, -1)).isFalse();
    }

    @Test
    void whoeverStoodStillItselfBlamesNobody() {
        beatFor(70_000);
        for (int look = 0; look < 10; look++) {
            millis += 700;
            assertThat(lookFor(100, true, LEADER)).isFalse();
        }
    }

    @Test
    void aLogWithoutABeatYetHasNoFault() {
        assertThat(lookFor(60_000, true, LEADER)).isFalse();
    }

    private void beatFor(long time) {
        for (long until = millis + time; millis < until; end++) {
            assertThat(lookFor(500, true, LEADER)).isFalse();
        }
        lookFor(100, true, LEADER);
    }

    /** Whether another leader was due at one of the looks. */
    private boolean lookFor(long time, boolean active, int leader) {
        boolean due = false;
        for (long until = millis + time; millis < until; ) {
            millis += 100;
            due |= rule.isDue(active, leader, end, now());
        }
        return due;
    }

    private Duration now() {
        return Duration.ofMillis(millis);
    }
}
