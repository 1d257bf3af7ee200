package dev.holdfast.guard.client;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.guard.protocol.GuardStatus;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The margin is never more than there is. */
class LeaseMarginTest {

    private static final Incarnation ARMED = new Incarnation(1, 1);

    @Test
    void theTimeThatTheAnswerTookIsTakenOff() {
        assertThat(margin(ofSeconds(9), ofSeconds(2))).isEqualTo(new LeaseMargin(ofSeconds(7), false));
        assertThat(margin(ofSeconds(9), ofSeconds(9)).isHeld()).isFalse();
    }

    @Test
    void anOlderGuardsDeadlineStandsForTheLease() {
        assertThat(margin(null, ofSeconds(2))).isEqualTo(new LeaseMargin(ofSeconds(3), true));
    }

    private static LeaseMargin margin(Duration lease, Duration age) {
        GuardStatus status =
                new GuardStatus(GuardStatus.State.ARMED, ARMED, ofSeconds(5), Duration.ZERO, 0, true, null, lease);
        return LeaseMargin.of(status, ARMED, age);
    }
}
