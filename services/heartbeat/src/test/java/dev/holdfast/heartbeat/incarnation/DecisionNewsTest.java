package dev.holdfast.heartbeat.incarnation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.Cause;
import dev.holdfast.core.event.ClusterEvent.SettingsApplied;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.Source;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

/** What a node hears of the decisions that change how it lives. */
class DecisionNewsTest {

    private static final TopicPartition EVENTS = new TopicPartition(TopicCatalogue.CLUSTER_EVENTS.name(), 0);
    private static final ClusterSettings SETTINGS = new ClusterSettings(
            2, "cluster-1", "topic-1", List.of("a", "b", "c"), Timing.FAST, ClusterSettings.COLD_START_WAIT,
            ClusterSettings.SUSPECT_ROUNDS, "test", "test");

    private final Codecs codecs = Codecs.derivingIds();
    private final RecordEncoder encoder =
            new RecordEncoder(codecs, new Source("demo", "a", "quorum"), InstantSource.fixed(Instant.EPOCH));
    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
    private final List<Object> heard = new ArrayList<>();

    @Test
    void aNodeHearsOfItsOwnFenceAndOfSettingsInForceAndOfNothingElse() {
        NodeFenced own = new NodeFenced("a", new Incarnation(3, 1), "silent for 11 s");
        consumer.updateEndOffsets(Map.of(EVENTS, 0L));
        try (DecisionNews news = new DecisionNews("a", consumer, new RecordDecoder(codecs))) {
            news.position();
            put(0, new NodeFenced("b", new Incarnation(3, 1), "silent for 11 s"));
            put(1, own);
            put(2, new SettingsApplied(SETTINGS));

            news.listen(new Heard());
            news.read();
        }

        assertThat(heard).containsExactly(own, SETTINGS);
    }

    @Test
    void aFenceEndsTheIncarnationThatItNamesAndEveryEarlierOneOfThatNode() {
        NodeFenced fence = new NodeFenced("a", new Incarnation(3, 2), "silent for 11 s");

        assertThat(fence.ends("a", new Incarnation(3, 2))).isTrue();
        assertThat(fence.ends("a", new Incarnation(3, 1))).isTrue();
        assertThat(fence.ends("a", new Incarnation(3, 3))).isFalse();
        assertThat(fence.ends("b", new Incarnation(3, 2))).isFalse();
    }

    private void put(long offset, Event event) {
        Decision decision = new Decision(
                offset + 1, new Cause(Rule.R6_SILENCE, new Position("node.heartbeats", 7), 7, List.of()), event);
        consumer.addRecord(new ConsumerRecord<>(
                EVENTS.topic(), 0, offset, 0L, TimestampType.CREATE_TIME, 0, 0, RecordEncoder.keyBytes(event.entity()),
                encoder.value(TopicCatalogue.CLUSTER_EVENTS, decision), encoder.headers(event.entity(), decision),
                Optional.empty()));
    }

    private final class Heard implements DecisionNews.Listener {

        @Override
        public void take(ClusterSettings settings) {
            heard.add(settings);
        }

        @Override
        public void fenced(NodeFenced fence) {
            heard.add(fence);
        }
    }
}
