package dev.holdfast.view.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.state.NodeState;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.Received;
import dev.holdfast.encoding.StateKey;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.Source;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Reading the newest record of each key gives the same state as reading all. */
class TopicTailTest {
    private static final TopicPartition STATE = new TopicPartition(TopicCatalogue.CLUSTER_STATE.name(), 0);
    private static final Codecs CODECS = Codecs.derivingIds();

    private final List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();

    @Test
    void supersededRecordsAreLeftOutAndTheOthersKeepTheirOrder() {
        List.of("a", "b", "c", "a").forEach(node -> append(node, stateOf(node)));
        append("b", null);

        List<Received> read = readNewest();

        assertThat(read).extracting(received -> received.origin().offset()).containsExactly(2L, 3L, 4L);
        assertThat(folded(read)).containsOnlyKeys(StateKey.node("a"), StateKey.node("c"));
    }

    @Test
    void aForeignRecordDoesNotHideTheOneBeforeIt() {
        append("a", stateOf("a"));
        append("a", new byte[] {1, 2, 3});

        assertThat(folded(readNewest())).containsExactly(Map.entry(StateKey.node("a"), NodeState.absent("a")));
    }

    private void append(String node, byte[] value) {
        records.add(new ConsumerRecord<>(
                STATE.topic(), 0, records.size(), RecordEncoder.keyBytes(StateKey.node(node)), value));
    }

    private static byte[] stateOf(String node) {
        return new RecordEncoder(CODECS, new Source("test", "a", "quorum"), InstantSource.system())
                .value(TopicCatalogue.CLUSTER_STATE, NodeState.absent(node));
    }

    private List<Received> readNewest() {
        MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
        consumer.updateBeginningOffsets(Map.of(STATE, 0L));
        consumer.updateEndOffsets(Map.of(STATE, (long) records.size()));
        // This consumer forgets what it has delivered, so a second reading needs the records again.
        consumer.schedulePollTask(() -> records.forEach(consumer::addRecord));
        consumer.schedulePollTask(() -> records.forEach(consumer::addRecord));
        List<Received> read = new ArrayList<>();
        try (TopicTail tail =
                new TopicTail(consumer, new RecordDecoder(CODECS), List.of(TopicCatalogue.CLUSTER_STATE), null)) {
            tail.fromBeginning().readNewestToEnd(read::add);
        }
        return read;
    }

    private static Map<String, Record> folded(List<Received> read) {
        Map<String, Record> entities = new HashMap<>();
        read.forEach(received -> StateReader.fold(entities, received));
        return entities;
    }
}
