package dev.holdfast.heartbeat.incarnation;

import dev.holdfast.core.agent.KnownBeat;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.TimingRule;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.encoding.Received;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.encoding.RegisteredSchemas;
import dev.holdfast.encoding.StateKey;
import dev.holdfast.messaging.TopicReader;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** What a node asks of the log before its services begin. */
public final class ClusterLog {

    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration SILENCE_IS_NO_ANSWER = Duration.ofSeconds(15);

    private final KafkaClients clients;
    private final RecordDecoder decoder;

    public ClusterLog(KafkaClients clients, RecordDecoder decoder) {
        this.clients = clients;
        this.decoder = decoder;
    }

    /**
     * The settings in force; empty if there are none yet. What the decision maker says counts, since not every record
     * on the settings' topic came into force. Only before it has said anything, the first record is taken, as it will.
     *
     * @throws KafkaException if the log does not answer
     */
    public Optional<ClusterSettings> settings() {
        return firstSettings().flatMap(initial -> inForce().or(() -> Optional.of(initial)))
                .filter(settings -> TimingRule.refusalOf(settings.timing(), settings.gap()) == null);
    }

    private Optional<ClusterSettings> inForce() {
        return read(TopicCatalogue.CLUSTER_STATE, ClusterView.class, StateKey.CLUSTER::equals, (known, found) -> found)
                .map(ClusterView::settings);
    }

    /**
     * The node as it was decided about last; empty if it never beat.
     *
     * @throws KafkaException if the log does not answer
     */
    public Optional<NodeState> node(String node) {
        return read(
                TopicCatalogue.CLUSTER_STATE, NodeState.class, StateKey.node(node)::equals, (known, found) -> found);
    }

    /**
     * All nodes that ever beat, as they were decided about last.
     *
     * @throws KafkaException if the log does not answer
     */
    Map<String, NodeState> nodes() {
        Map<String, NodeState> nodes = new HashMap<>();
        readAll(TopicCatalogue.CLUSTER_STATE, NodeState.class, StateKey::isOfNode, node -> nodes.put(node.name(), node));
        return nodes;
    }

    /**
     * Whether the heartbeat log lacks a beat that it once took, and that is not old enough to have been deleted.
     *
     * @throws KafkaException if the log does not answer
     */
    public boolean lacks(String node, KnownBeat beat) {
        return find(node, beat) != Presence.NOT_MISSING;
    }

    /** What a broker says of a beat that the log once took. */
    enum Presence {
        /** It is there, or its record is deleted or cannot be decoded. */
        NOT_MISSING,
        /** The log went back, or the broker is a deposed leader that names an old end. */
        BEYOND_END,
        /** Another record has its offset. */
        OVERWRITTEN
    }

    Presence find(String node, KnownBeat beat) {
        TopicPartition partition = new TopicPartition(TopicCatalogue.NODE_HEARTBEATS.name(), 0);
        try (Consumer<byte[], byte[]> consumer = clients.reader("beat")) {
            consumer.assign(List.of(partition));
            if (beat.offset() < consumer.beginningOffsets(List.of(partition)).get(partition)) {
                return Presence.NOT_MISSING;
            }
            if (beat.offset() >= consumer.endOffsets(List.of(partition)).get(partition)) {
                return Presence.BEYOND_END;
            }
            consumer.seek(partition, beat.offset());
            List<Received> found = new TopicReader(consumer, decoder).poll(SILENCE_IS_NO_ANSWER);
            if (found.isEmpty()) {
                throw new TimeoutException("cannot read heartbeat " + beat.seq() + " of node " + node + " from the log");
            }
            return found.getFirst() instanceof Received.Message message && !isThat(message.body(), node, beat)
                    ? Presence.OVERWRITTEN
                    : Presence.NOT_MISSING;
        }
    }

    private static boolean isThat(Object body, String node, KnownBeat beat) {
        return body instanceof Heartbeat there
                && there.node().equals(node)
                && there.incarnation().equals(beat.incarnation())
                && there.seq() == beat.seq();
    }

    /**
     * The schemas in force; empty if the cluster is only being made. They can be read before any of them is known.
     *
     * @throws KafkaException if the log does not answer
     */
    public Optional<RegisteredSchemas> schemasInForce(SchemaCatalogue catalogue) {
        return read(
                        TopicCatalogue.CLUSTER_SETTINGS, RegisteredSchemas.class,
                        (known, found) -> found.version() > known.version() ? found : known)
                .or(() -> firstSettings().map(unused -> RegisteredSchemas.ofFirstRelease(catalogue)));
    }

    private Optional<ClusterSettings> firstSettings() {
        return read(
                TopicCatalogue.CLUSTER_SETTINGS, ClusterSettings.class,
                (known, found) -> found.version() < known.version() ? found : known);
    }

    private <T extends Record> Optional<T> read(Topic topic, Class<T> type, BinaryOperator<T> better) {
        return read(topic, type, any -> true, better);
    }

    /** @param better of two, in the order in which they stand on the topic */
    private <T extends Record> Optional<T> read(
            Topic topic, Class<T> type, Predicate<String> keys, BinaryOperator<T> better) {
        AtomicReference<T> best = new AtomicReference<>();
        readAll(topic, type, keys, found -> best.updateAndGet(known -> known == null ? found : better.apply(known, found)));
        return Optional.ofNullable(best.get());
    }

    /** Only records with those keys are decoded: the superseded states of guests would add seconds to each start of a node. */
    private <T extends Record> void readAll(Topic topic, Class<T> type, Predicate<String> keys, java.util.function.Consumer<T> each) {
        TopicPartition partition = new TopicPartition(topic.name(), 0);
        try (Consumer<byte[], byte[]> consumer = clients.reader("settings")) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            long silentSince = System.nanoTime();
            while (consumer.position(partition) < end) {
                ConsumerRecords<byte[], byte[]> read = consumer.poll(POLL);
                for (ConsumerRecord<byte[], byte[]> record : read) {
                    String key = record.key() == null ? "" : new String(record.key(), StandardCharsets.UTF_8);
                    if (keys.test(key) && decoder.decode(record) instanceof Received.Message message && type.isInstance(message.body())) {
                        each.accept(type.cast(message.body()));
                    }
                }
                silentSince = read.isEmpty() ? silentSince : System.nanoTime();
                if (System.nanoTime() - silentSince > SILENCE_IS_NO_ANSWER.toNanos()) {
                    throw new TimeoutException("nothing was read from " + partition + " for "
                            + SILENCE_IS_NO_ANSWER.toSeconds() + " s");
                }
            }
        }
    }

    /**
     * The present end of each topic.
     *
     * @throws KafkaException if the log does not answer
     */
    Map<String, Long> ends(Topic... topics) {
        List<TopicPartition> partitions =
                Arrays.stream(topics).map(topic -> new TopicPartition(topic.name(), 0)).toList();
        try (Consumer<byte[], byte[]> consumer = clients.reader("ends")) {
            return consumer.endOffsets(partitions).entrySet().stream()
                    .collect(Collectors.toMap(end -> end.getKey().topic(), Map.Entry::getValue));
        }
    }

    /** Kafka's id of the topic: another id means another log, whatever its name. */
    String topicId(Topic topic) throws InterruptedException {
        try (Admin admin = clients.admin("topic-id")) {
            return admin.describeTopics(List.of(topic.name())).allTopicNames().get().get(topic.name()).topicId()
                    .toString();
        } catch (ExecutionException failed) {
            throw new IllegalStateException("topic " + topic.name() + " cannot be described: "
                    + failed.getCause().getMessage(), failed);
        }
    }
}
