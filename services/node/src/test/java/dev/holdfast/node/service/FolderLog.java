package dev.holdfast.node.service;

import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.Message;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.encoding.Received;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The input topics as numbered files in a folder, for hosts that are too slow for brokers. Each process that shares the folder reads
 * the same records in the same order, and so comes to the same decisions.
 */
final class FolderLog {
    private final Path folder;
    private final AtomicLong end = new AtomicLong();
    private final Map<String, Long> offsets = new HashMap<>();
    private final List<Message> messages = new ArrayList<>();
    private volatile ClusterState state = ClusterState.EMPTY;

    FolderLog(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
    }

    void append(Topic topic, String key, Record body) {
        append(GuardedServices.ENCODER.record(topic, key, body));
    }

    /** A link is made whole or not at all, and never in the place of another. */
    private void append(ProducerRecord<byte[], byte[]> record) {
        Path draft = folder.resolve("draft-" + UUID.randomUUID());
        try {
            Base64.Encoder text = Base64.getEncoder();
            Files.write(
                    draft,
                    List.of(record.topic(), text.encodeToString(record.key()), text.encodeToString(record.value())));
            while (true) {
                try {
                    Files.createLink(folder.resolve(Long.toString(end.getAndIncrement())), draft);
                    Files.delete(draft);
                    return;
                } catch (FileAlreadyExistsException taken) {
                    // Another process wrote that one.
                }
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    Producer<byte[], byte[]> producer() {
        return new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer()) {
            @Override
            public synchronized Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record, Callback callback) {
                append(record);
                return super.send(record, callback);
            }
        };
    }

    /** Decides on all that is new. For one thread. */
    List<Decision> read() throws IOException {
        List<Decision> decisions = new ArrayList<>();
        while (Files.exists(next())) {
            List<String> lines = Files.readAllLines(next());
            String topic = lines.getFirst();
            Base64.Decoder bytes = Base64.getDecoder();
            var record = (Received.Message) GuardedServices.DECODER.decode(
                    new ConsumerRecord<>(topic, 0, 0, bytes.decode(lines.get(1)), bytes.decode(lines.get(2))));
            messages.add((Message) record.body());
            Position at = new Position(topic, offsets.merge(topic, 1L, Long::sum) - 1);
            DecisionMaker.Outcome outcome = DecisionMaker.decide(
                    state,
                    new Input(
                            at, topic.equals(TopicCatalogue.NODE_HEARTBEATS.name()), record.key(), messages.getLast()));
            state = outcome.state();
            decisions.addAll(outcome.decisions());
        }
        return decisions;
    }

    private Path next() {
        return folder.resolve(Integer.toString(messages.size()));
    }

    /** Of all that was read. */
    <T> List<T> messages(Class<T> kind) {
        return messages.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    ClusterState state() {
        return state;
    }
}
