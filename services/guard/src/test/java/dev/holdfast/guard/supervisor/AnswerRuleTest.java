package dev.holdfast.guard.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.guard.protocol.GuardStatus;
import dev.holdfast.guard.protocol.GuardStatus.State;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class AnswerRuleTest {

    private static final Duration ASKED = Duration.ofSeconds(100);

    @Test
    void aGuardThatFellSilentIsDeadOnceItHadToKillTheGuests() {
        assertThat(AnswerRule.deadAt(status(State.ARMED, 3, 0), ASKED)).isEqualTo(Duration.ofSeconds(103));
        assertThat(AnswerRule.deadAt(status(State.KILLING, 0, 1), ASKED)).isEqualTo(ASKED);
    }

    @Test
    void oneThatGuardsNothingMayWaitForItsDisk() {
        for (State state : new State[] {State.UNARMED, State.KILLING, State.EXPIRED}) {
            assertThat(AnswerRule.deadAt(status(state, 0, 0), ASKED)).isEqualTo(Duration.ofSeconds(130));
        }
    }

    private static GuardStatus status(State state, int secondsLeft, int guests) {
        return new GuardStatus(
                state, new Incarnation(1, 1), Duration.ofSeconds(secondsLeft), Duration.ZERO, guests, true, null, null);
    }
}
