package dev.holdfast.node.retention;

import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.Received;
import dev.holdfast.encoding.SchemaIds;
import dev.holdfast.heartbeat.incarnation.ClusterLog;
import dev.holdfast.heartbeat.incarnation.KafkaClients;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.TopicReader;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** Reads the end of the heartbeat log, in which every voter that is on has beaten. */
final class NewestBeats implements Supplier<List<Heartbeat>> {

    private static final TopicPartition BEATS = new TopicPartition(TopicCatalogue.NODE_HEARTBEATS.name(), 0);
    /** Half a minute of seven nodes at two beats a second, and some that are no voters. */
    private static final long RECORDS = 500;
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private final SchemaCatalogue schemas = SchemaCatalogue.load();
    private final SchemaIds ids = SchemaIds.awaited(schemas);
    private final RecordDecoder decoder = new RecordDecoder(new Codecs(ids));
    private final KafkaClients clients;
    private final ClusterLog log;

    NewestBeats(KafkaClients clients) {
        this.clients = clients;
        this.log = new ClusterLog(clients, decoder);
    }

    /** @throws KafkaException if the log does not answer, or the cluster is only being made */
    @Override
    public List<Heartbeat> get() {
        // Each time: an upgrade puts other schemas in force.
        ids.learn(log.schemasInForce(schemas).orElseThrow(() -> new KafkaException("no schemas are in force yet")));
        List<Heartbeat> beats = new ArrayList<>();
        try (Consumer<byte[], byte[]> consumer = clients.reader("beats")) {
            consumer.assign(List.of(BEATS));
            long first = consumer.beginningOffsets(List.of(BEATS)).get(BEATS);
            long end = consumer.endOffsets(List.of(BEATS)).get(BEATS);
            consumer.seek(BEATS, Math.max(first, end - RECORDS));
            TopicReader reader = new TopicReader(consumer, decoder);
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (consumer.position(BEATS) < end) {
                if (System.nanoTime() > deadline) {
                    throw new TimeoutException("the heartbeat log could not be read to its end");
                }
                for (Received received : reader.poll(POLL)) {
                    if (received instanceof Received.Message message && message.body() instanceof Heartbeat beat) {
                        beats.add(beat);
                    }
                }
            }
        }
        return beats;
    }
}
