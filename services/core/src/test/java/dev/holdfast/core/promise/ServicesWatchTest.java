package dev.holdfast.core.promise;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guard.Watch;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ServicesWatchTest {
    private final ServicesWatch services = new ServicesWatch(Duration.ZERO);

    private static Watch.Armed checkedInAt(int second) {
        return new Watch.Armed(new Incarnation(1, 1), Timing.DEFAULT.wd(), Duration.ofDays(1), ofSeconds(second));
    }

    private void announce(long seq, long acked, int second) {
        services.announced(
                new HeartbeatNotice(seq, acked, Timing.DEFAULT.lease(), PromiseTimes.of(Timing.DEFAULT)),
                ofSeconds(second));
    }

    @Test
    void servicesCountAsBackOnlyWhenANewHeartbeatIsAcknowledged() {
        announce(5, 4, 0);
        services.ended();

        announce(6, 5, 9);
        assertThat(services.look(ofSeconds(9))).isEqualTo(ServicesState.RESTARTING);
        announce(7, 6, 10);
        assertThat(services.look(ofSeconds(10))).isEqualTo(ServicesState.RUNNING);
    }

    @Test
    void aRecoveryThatFallsSilentAgainIsNotRestartedSoThatItsNodeIsFenced() {
        assertThat(services.restartsRecovery(checkedInAt(0), ofSeconds(20))).isFalse();
        assertThat(services.restartsRecovery(checkedInAt(0), ofSeconds(21))).isTrue();

        assertThat(services.restartsRecovery(checkedInAt(90), ofSeconds(400))).isFalse();
    }
}
