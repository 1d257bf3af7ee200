package dev.holdfast.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.node.Carrier;
import dev.holdfast.core.node.HostInterface;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CarrierHistoryTest {

    private final CarrierHistory history =
            new CarrierHistory(found -> found.names().contains("br0"));

    @Test
    void aLossIsUrgentAtOnceAndAgainWhenGuestsAreToLeave() {
        assertThat(look("eth1", true, 0)).isEqualTo("UP");
        assertThat(look("eth1", false, 100)).isEqualTo("DROPPED, urgent");
        assertThat(look("eth1", false, 299)).isEqualTo("DROPPED");
        assertThat(look("eth1", false, 300)).isEqualTo("DOWN, urgent");
        assertThat(look("eth1", false, 20_000)).isEqualTo("DOWN");
        assertThat(look("eth1", true, 20_100)).isEqualTo("RETURNED");
    }

    @Test
    void machinesOnABridgeLeaveLater() {
        look("br0", true, 0);

        assertThat(look("br0", false, 100)).isEqualTo("DROPPED, urgent");
        assertThat(look("br0", false, 1_299)).isEqualTo("DROPPED");
        assertThat(look("br0", false, 1_300)).isEqualTo("DOWN, urgent");
    }

    @Test
    void aFlappingLinkHurriesTwoHeartbeatsInTenSeconds() {
        List<Integer> urgentAt = IntStream.range(0, 150)
                .filter(step -> look("eth1", step % 2 == 0, step * 100).endsWith("urgent"))
                .mapToObj(step -> step * 100)
                .toList();

        assertThat(urgentAt).containsExactly(100, 300, 10_100, 10_300);
    }

    private String look(String name, boolean present, long millis) {
        HostInterface found = new HostInterface(List.of(name), "", present ? Carrier.UP : Carrier.DOWN, List.of());
        CarrierHistory.Look look = history.next(List.of(found), Duration.ofMillis(millis));
        return look.interfaces().getFirst().carrier() + (look.isUrgent() ? ", urgent" : "");
    }
}
