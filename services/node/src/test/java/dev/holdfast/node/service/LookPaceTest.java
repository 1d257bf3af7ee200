package dev.holdfast.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.Carrier;
import dev.holdfast.core.node.HostInterface;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LookPaceTest {

    private static final Duration NOW = Duration.ofHours(1);

    private final LookPace pace = new LookPace();

    @Test
    void afterANoticeItLooksOftenForLongerThanTheKernelHoldsTheNextOneBack() {
        assertThat(pace.isCalm(with(Carrier.UP), NOW)).isTrue();

        pace.noticed(NOW);

        assertThat(pace.isCalm(with(Carrier.UP), NOW.plusMillis(1_100))).isFalse();
        assertThat(pace.isCalm(with(Carrier.UP), NOW.plus(LookPace.AFTER_NOTICE)))
                .isTrue();
    }

    @Test
    void aCarrierThatDroppedWithoutANoticeIsFollowedUntilItIsDown() {
        assertThat(pace.isCalm(with(Carrier.DROPPED), NOW)).isFalse();
        assertThat(pace.isCalm(with(Carrier.DOWN), NOW)).isTrue();
    }

    private static List<HostInterface> with(Carrier carrier) {
        return List.of(new HostInterface(List.of("eth1"), "02:00:00:00:00:01", carrier, List.of()));
    }
}
