package dev.holdfast.quorum.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.encoding.Codecs;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.Source;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.streams.state.StoreBuilder;
import org.junit.jupiter.api.Test;

/**
 * The brokers keep the topology with which the group's first member joined, and refuse members with another one
 * (Kafka 4.4: "Topology updates are not supported yet"): nodes of the next release could not decide beside those of this one.
 * They keep its sources and its internal topics only ({@code StreamsGroupHeartbeatRequestData.Subtopology}), so a sink may be added.
 */
class ReleasedTopologyTest {

    private static final String RELEASED = "released-topology.txt";

    @Test
    void theNextReleaseDecidesInTheSameTopology() throws IOException {
        Codecs codecs = Codecs.derivingIds();
        RecordEncoder encoder = new RecordEncoder(codecs, new Source("test", "a", "quorum"), InstantSource.system());
        StoreBuilder<?> store = QuorumTopology.store();

        String now = QuorumTopology.build(codecs, encoder).describe()
                + "Changelog of " + store.name() + ": " + sorted(store.logConfig()) + "\n";

        assertThat(now)
                .as("a change of the topology needs a group of its own and a migration of its state, tried by a rolling upgrade")
                .isEqualTo(released());
    }

    private static Map<String, String> sorted(Map<String, String> settings) {
        return new TreeMap<>(settings);
    }

    private static String released() throws IOException {
        try (InputStream text = ReleasedTopologyTest.class.getResourceAsStream(RELEASED)) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
