package dev.holdfast.view.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.state.Progress;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.StateKey;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.Source;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.junit.jupiter.api.Test;

class StateProgressTest {
    private static final TopicPartition STATE = new TopicPartition(TopicCatalogue.CLUSTER_STATE.name(), 0);
    private static final Codecs CODECS = Codecs.derivingIds();
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
    private final StateProgress state = new StateProgress(
            new TopicTail(consumer, new RecordDecoder(CODECS), List.of(TopicCatalogue.CLUSTER_STATE), null).from(0));

    @Test
    void itWaitsForAStateThatComesLate() {
        consumer.schedulePollTask(() -> publish(0, 166));
        consumer.scheduleNopPollTask();
        consumer.schedulePollTask(() -> publish(1, 169));

        assertThat(state.await(168, PATIENCE)).isTrue();
        assertThat(consumer.position(STATE)).isEqualTo(2);
    }

    @Test
    void anEarlierStateDoesNotCount() {
        publish(0, 167);

        assertThat(state.await(168, Duration.ZERO)).isFalse();
    }

    @Test
    void aReaderWhoHasJustLostTheRightToReadStopsWaiting() {
        consumer.setPollException(new AuthorizationException("removed"));

        assertThat(state.await(168, PATIENCE)).isFalse();
    }

    private void publish(long offset, long decisions) {
        byte[] value = new RecordEncoder(CODECS, new Source("test", "a", "quorum"), InstantSource.system())
                .value(TopicCatalogue.CLUSTER_STATE, new Progress(0, decisions));
        consumer.addRecord(
                new ConsumerRecord<>(STATE.topic(), 0, offset, RecordEncoder.keyBytes(StateKey.PROGRESS), value));
    }
}
