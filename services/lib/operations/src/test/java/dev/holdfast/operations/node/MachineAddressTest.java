package dev.holdfast.operations.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.config.Addresses;
import dev.holdfast.cluster.config.ClusterConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MachineAddressTest {

    @Test
    void aNameGoesOnTheLogAsItsAddress() {
        assertThat(MachineAddress.of("d", "localhost", cluster("127.9.0."))).isEqualTo("127.0.0.1");
    }

    @Test
    void anAddressThatCannotBeTheNodesIsRefused() {
        Map.of("localhost", "no other host reaches d at 127.0.0.1", "10.0.0.2", "belongs to node b",
                        "10.0.0.300", "must be an IPv4 address", "fd00::1", "must be an IPv4 address")
                .forEach((given, why) -> assertThatThrownBy(() -> MachineAddress.of("d", given, cluster("10.0.0."))).hasMessageContaining(why));
    }

    private static ClusterConfig cluster(String network) {
        return new ClusterConfig(
                "test", "AAAAAAAAAAAAAAAAAAAAAA", new Addresses(Map.of("a", network + 1, "b", network + 2, "c", network + 3)),
                List.of("a", "b", "c"), "fast", Optional.empty(), Optional.empty());
    }
}
