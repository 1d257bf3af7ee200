package dev.holdfast.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.core.node.GuestlessVoter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class BrokerPropertiesTest {

    @Test
    void noTwoOfSevenVotersGiveTheControllerUpTogetherAndEachBeforeABrokersSessionEnds() {
        List<String> voters = List.of("a", "b", "c", "d", "e", "f", "g");
        ClusterConfig cluster = new ClusterConfig(
                "test",
                Uuid.randomUuid().toString(),
                new Net("127.77"),
                voters,
                "fast",
                Optional.empty(),
                Optional.empty());

        assertThat(voters)
                .map(node -> number(cluster, node, "controller.quorum.fetch.timeout.ms"))
                .doesNotHaveDuplicates()
                .allMatch(timeout -> timeout < number(cluster, "a", "broker.session.timeout.ms"));
    }

    private static int number(ClusterConfig cluster, String node, String setting) {
        return Integer.parseInt(
                BrokerProperties.of(new NodeConfig(cluster, node), new ClusterFolder(Path.of("unused")).node(node))
                        .getProperty(setting));
    }

    @Test
    void aVoterThatIsTooSlowToLeadStandsFirstAndSoLosesTheElection() {
        ClusterConfig cluster = new ClusterConfig(
                        "test",
                        "AAAAAAAAAAAAAAAAAAAAAA",
                        new Net("127.77"),
                        List.of("a", "b", "c"),
                        "fast",
                        Optional.empty(),
                        Optional.empty())
                .withGuestless(List.of(new GuestlessVoter("c", false)));

        assertThat(List.of("c", "a", "b"))
                .map(node -> number(cluster, node, "controller.quorum.fetch.timeout.ms"))
                .doesNotHaveDuplicates()
                .isSorted();
    }

    @Test
    void onlyAClusterWithAccessControlListensForForwardedClients() {
        ClusterConfig open = new ClusterConfig(
                "test",
                "AAAAAAAAAAAAAAAAAAAAAA",
                new Net("127.77"),
                List.of("a", "b", "c"),
                "fast",
                Optional.empty(),
                Optional.empty());

        assertThat(advertised(open.secured(true), "127.0.0.1:29091")).endsWith(",FORWARDED://127.0.0.1:29091");
        assertThat(advertised(open.secured(true), "")).doesNotContain("FORWARDED");
        assertThat(advertised(open, "127.0.0.1:29091")).doesNotContain("FORWARDED");
        assertThatThrownBy(() -> advertised(open.secured(true), "29091")).hasMessageContaining("must be HOST:PORT");
    }

    private static String advertised(ClusterConfig cluster, String forwarded) {
        return BrokerProperties.of(
                        new NodeConfig(cluster, "a"),
                        new ClusterFolder(Path.of("unused")).node("a"),
                        Map.of("HOLDFAST_FORWARDED_ADDRESS", forwarded))
                .getProperty("advertised.listeners");
    }

    @Test
    void strangersAndClientsOnAllListenersHoldLessThanAQuarterOfTheHeap() {
        long tlsBuffers = 3 * 17 * 1024;
        long held = ClientLimits.LISTENERS.values().stream()
                .mapToLong(places -> places.unproven() * (tlsBuffers + ClientLimits.SASL_BYTES)
                        + places.clients() * (tlsBuffers + ClientLimits.READER_BYTES))
                .sum();

        assertThat(held).isLessThan((256L << 20) / 4);
        assertThat(ClientLimits.LISTENERS.values())
                .allMatch(places -> places.unproven() + places.clients() < places.all());
    }
}
