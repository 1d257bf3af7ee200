package dev.holdfast.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.messaging.ClientSettings;
import dev.holdfast.messaging.DecisionGroup;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.streams.StreamsConfig;
import org.junit.jupiter.api.Test;

class QuorumSettingsTest {

    private static final ClientSettings CLIENTS = new ClientSettings("127.0.0.1:1", "a");

    private final StreamsConfig streams = new StreamsConfig(new QuorumSettings("demo", "a", CLIENTS, Path.of("x")).streams());
    private final Map<String, Object> producer = streams.getProducerConfigs("p");

    @Test
    void kafkaStreamsAcceptsTheSettings() {
        StreamsConfig config = new StreamsConfig(new QuorumSettings("demo", "a", CLIENTS, Path.of("x")).streams());

        assertThat(config.getString(StreamsConfig.PROCESSING_GUARANTEE_CONFIG)).isEqualTo("exactly_once_v2");
        assertThat(config.getString(StreamsConfig.GROUP_PROTOCOL_CONFIG)).isEqualTo("streams");
        assertThat(config.getLong(StreamsConfig.MAX_TASK_IDLE_MS_CONFIG)).as("never waits").isEqualTo(-1);
    }

    @Test
    void nothingIsSentBeforeItsCommit() {
        assertThat((int) producer.get("linger.ms")).isGreaterThan((int) QuorumSettings.COMMIT_INTERVAL.toMillis());
    }

    @Test
    void aBatchThatHasWaitedIsStillTriedMoreThanOnce() {
        int left = (int) producer.get("delivery.timeout.ms") - (int) producer.get("linger.ms");
        assertThat(left).isGreaterThan(2 * (int) producer.get("request.timeout.ms"));
    }

    @Test
    void aMemberIsKnownByTheClientIdOfItsNode() {
        String member = streams.getString(StreamsConfig.CLIENT_ID_CONFIG) + "-StreamThread-1-consumer";
        assertThat(DecisionGroup.isMemberOf("a", member)).isTrue();
        assertThat(DecisionGroup.isMemberOf("b", member)).isFalse();
    }

    @Test
    void aMissingValueIsRefusedByName() {
        assertThatThrownBy(() -> new QuorumSettings("demo", " ", CLIENTS, Path.of("x")))
                .hasMessageContaining("quorum.node is ' '");
        assertThatThrownBy(() -> new QuorumSettings("demo", "a", null, Path.of("x")))
                .hasMessageContaining("quorum.clients is missing");
    }
}
