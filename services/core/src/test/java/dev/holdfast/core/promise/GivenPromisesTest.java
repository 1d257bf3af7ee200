package dev.holdfast.core.promise;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.node.TimingRule;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rules V2, V4 and V6. */
class GivenPromisesTest {
    private static final PromiseTimes TIMES = PromiseTimes.of(Timing.FAST);
    private static final Duration OVER = TIMES.duration();

    private GivenPromises given = GivenPromises.NONE;

    private boolean asked(Duration now) {
        Ask ask = new Ask(new Incarnation(1, 1), now, TIMES.span(), OVER, now, ServicesState.RUNNING, false);
        given = given.asked("a", ask, now);
        return given.promises("a", ask);
    }

    private boolean heartbeatPromises(long seq, long acked, Duration now) {
        given = given.beforeHeartbeat(new HeartbeatNotice(seq, acked, Timing.FAST.lease(), TIMES), now);
        return given.view(now).get("a").promised();
    }

    @BeforeEach
    void confirm() {
        assertThat(asked(ZERO)).isFalse();
        assertThat(heartbeatPromises(1, 0, ZERO)).isTrue();
        assertThat(asked(ZERO)).as("before the acknowledgement").isFalse();
        assertThat(heartbeatPromises(2, 1, ZERO)).isTrue();
        assertThat(asked(ZERO)).isTrue();
    }

    @Test
    void aNodeIsReleasedOnlyWhenItsPromiseIsOver() {
        assertThat(heartbeatPromises(3, 2, OVER.minusNanos(1))).isTrue();
        assertThat(heartbeatPromises(4, 3, OVER)).isFalse();
    }

    @Test
    void afterAReleaseNothingIsPromisedUntilALaterHeartbeatIsAcknowledged() {
        assertThat(heartbeatPromises(3, 2, OVER)).isFalse();

        assertThat(asked(OVER)).isFalse();
        assertThat(heartbeatPromises(4, 3, OVER)).isTrue();
        assertThat(asked(OVER)).isFalse();
        heartbeatPromises(5, 4, OVER);
        assertThat(asked(OVER)).isTrue();
    }

    @Test
    void anAskForMoreThanAnyTimingNeedsGetsNoPromiseAndDelaysNoRelease() {
        Duration years = Duration.ofDays(1000);
        Ask greedy = new Ask(new Incarnation(1, 1), ZERO, years, years, ZERO, ServicesState.RUNNING, false);

        given = given.asked("a", greedy, ZERO);

        assertThat(given.promises("a", greedy)).isFalse();
        assertThat(heartbeatPromises(3, 2, OVER)).isFalse();
    }

    @Test
    void theLongestTimingStillGetsItsPromises() {
        Timing longest = new Timing(
                "own",
                Timing.FAST.beat(),
                TimingRule.LONGEST_LEASE,
                TimingRule.LONGEST_WD,
                Timing.FAST.feed(),
                TimingRule.LONGEST_MARGIN,
                0.0999);
        assertThat(PromiseTimes.of(longest).duration()).isLessThan(GivenPromises.LONGEST_PROMISE);
    }

    @Test
    void nobodyIsReleasedIntoAStalledLog() {
        assertThat(heartbeatPromises(100, 2, OVER)).isTrue();

        assertThat(asked(OVER)).isTrue();
    }

    @Test
    void aResumedProcessThatHasNoAcknowledgementYetTakesNothingBack() {
        heartbeatPromises(3, 0, ZERO);

        assertThat(asked(ZERO)).isTrue();
    }

    @Test
    void aNewIncarnationKeepsThePromiseButGivesNoneBeforeItsOwnHeartbeatIsAcknowledged() {
        given = given.inNewIncarnation();

        assertThat(heartbeatPromises(1, 0, ZERO)).isTrue();
        assertThat(asked(ZERO)).isFalse();
    }

    @Test
    void aRefusedNodeIsReleasedThoughItIsHeard() {
        given = given.refusing(Set.of("a"));

        assertThat(asked(OVER.minusMillis(1))).isFalse();
        assertThat(heartbeatPromises(3, 2, OVER)).isFalse();
        assertThat(given.view(OVER).get("a"))
                .matches(HeardGuard::isHeard)
                .extracting(HeardGuard::clock)
                .isEqualTo(OVER.minusMillis(1));
    }
}
