package dev.holdfast.cluster.node;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Progress;
import dev.holdfast.encoding.Received;
import dev.holdfast.encoding.RegisteredSchemas;
import dev.holdfast.encoding.StateKey;
import dev.holdfast.messaging.ReadingLoop;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster as this node reads it on the log: for metrics, readiness and whom to replicate to, and one line in its log for each
 * decision: so each transition of a node, of a guest and of the cluster stands there exactly once. It also tells when newer
 * schemas come into force. It decides nothing. It has a consumer and a thread of its own, and
 * whoever asks it is answered from memory.
 *
 * <p>Kafka keeps superseded states for hours. So it shows no state until it has read to the end once: by an old one, retention would
 * delete a snapshot that a person has taken since.
 */
public final class DecisionWatch implements AutoCloseable {

    /** So many records behind the log's end still count as caught up: some always are under way. */
    public static final long CAUGHT_UP = 100;

    /** A turn lasts half a second where nothing goes wrong. */
    public static final Duration STUCK = Duration.ofSeconds(60);

    private static final Logger LOG = LoggerFactory.getLogger(DecisionWatch.class);
    private static final TopicPartition STATE = partition(TopicCatalogue.CLUSTER_STATE);
    private static final TopicPartition EVENTS = partition(TopicCatalogue.CLUSTER_EVENTS);
    private static final TopicPartition SETTINGS = partition(TopicCatalogue.CLUSTER_SETTINGS);
    private static final Duration POLL = Duration.ofMillis(500);

    private final RecordDecoder decoder;
    private final java.util.function.Consumer<Decision> listener;
    private final java.util.function.Consumer<RegisteredSchemas> schemas;
    private final LongSupplier nanos;
    private final Map<String, NodeState> nodes = new ConcurrentSkipListMap<>();
    private final Map<String, GuestState> guests = new ConcurrentSkipListMap<>();
    private final Map<String, Long> changedAt = new ConcurrentSkipListMap<>();
    /** The newest records of the keys that this does not decode. Their lock also keeps {@link #prefix} in step with the state. */
    private final Map<String, ConsumerRecord<byte[], byte[]>> undecoded = new HashMap<>();
    private ConsumerRecord<byte[], byte[]> newest;
    private final GuestHistory history;
    private volatile ClusterView cluster;
    private volatile long lag = -1;
    private volatile long turnedAt;
    private final AtomicLong updates = new AtomicLong();
    /** The newest record of each key, in the order of the log, until its end is reached for the first time. */
    private final SequencedMap<String, ConsumerRecord<byte[], byte[]>> backlog = new LinkedHashMap<>();
    /** Whether the state is read a second time, record by record, because a foreign record hid the one before it. */
    private boolean isRereading;
    private volatile boolean hasReachedEnd;
    private Consumer<byte[], byte[]> consumer;
    private ReadingLoop loop;

    /**
     * @param listener told of each decision that is read, in the thread that reads
     * @param schemas told which schemas are in force, now and whenever that changes, in the same thread
     * @param nanos a clock that only goes forward
     */
    public DecisionWatch(
            RecordDecoder decoder, java.util.function.Consumer<Decision> listener,
            java.util.function.Consumer<RegisteredSchemas> schemas, LongSupplier nanos) {
        this.decoder = decoder;
        this.listener = listener;
        this.schemas = schemas;
        this.nanos = nanos;
        this.history = new GuestHistory(nanos);
    }

    private static TopicPartition partition(Topic topic) {
        return new TopicPartition(topic.name(), 0);
    }

    /**
     * Begins to read, in a thread of its own: what stands now, and what is decided from now on.
     *
     * @param reader of committed records; closed with this
     */
    public synchronized void begin(Consumer<byte[], byte[]> reader) {
        position(reader);
        loop = new ReadingLoop("decisions", reader, POLL, this::read);
        loop.begin();
    }

    void position(Consumer<byte[], byte[]> reader) {
        consumer = reader;
        consumer.assign(List.of(STATE, EVENTS, SETTINGS));
        consumer.seekToBeginning(List.of(STATE, SETTINGS));
        consumer.seekToEnd(List.of(EVENTS));
        turnedAt = nanos.getAsLong();
    }

    void read() {
        // Also a turn that fails is one: what has failed is the log, and of that the lease tells.
        turnedAt = nanos.getAsLong();
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
            if (record.topic().equals(EVENTS.topic())) {
                note(record);
            } else if (record.topic().equals(SETTINGS.topic())) {
                tell(record);
            } else if (hasReachedEnd) {
                learn(record);
                updates.incrementAndGet();
            } else if (isRereading) {
                learn(record);
            } else {
                backlog.putLast(keyOf(record), record);
            }
        }
        OptionalLong state = consumer.currentLag(STATE);
        if (!hasReachedEnd && state.isPresent() && state.getAsLong() <= 0) {
            takeBacklog();
            state = consumer.currentLag(STATE);
        }
        OptionalLong events = consumer.currentLag(EVENTS);
        lag = state.isPresent() && events.isPresent() ? Math.max(state.getAsLong(), events.getAsLong()) : -1;
    }

    private void takeBacklog() {
        if (backlog.values().stream().map(decoder::decode).anyMatch(Received.Undecodable.class::isInstance)) {
            isRereading = true;
            consumer.seekToBeginning(List.of(STATE));
        } else {
            backlog.values().forEach(this::learn);
            hasReachedEnd = true;
        }
        backlog.clear();
    }

    private void note(ConsumerRecord<byte[], byte[]> record) {
        if (decoder.decode(record) instanceof Received.Message message && message.body() instanceof Decision decision) {
            LOG.info("decision={} type={} entity={} rule={} {}", decision.sequence(),
                    decision.event().getClass().getSimpleName(), decision.event().entity(), decision.cause().rule(),
                    decision.event().summary());
            history.see(decision);
            listener.accept(decision);
        }
    }

    private void tell(ConsumerRecord<byte[], byte[]> record) {
        if (decoder.decode(record) instanceof Received.Message message
                && message.body() instanceof RegisteredSchemas registered) {
            schemas.accept(registered);
        }
    }

    private static String keyOf(ConsumerRecord<byte[], byte[]> record) {
        return new String(record.key(), StandardCharsets.UTF_8);
    }

    private void learn(ConsumerRecord<byte[], byte[]> record) {
        synchronized (undecoded) {
            newest = record;
            fold(record);
        }
    }

    /** All records of {@code cluster.state} up to some offset, folded. Empty before it was read. */
    public Optional<StatePrefix> prefix() {
        synchronized (undecoded) {
            if (!hasReachedEnd || cluster == null) {
                return Optional.empty();
            }
            Map<String, Record> entities = new HashMap<>(Map.of(StateKey.CLUSTER, cluster));
            nodes.forEach((name, node) -> entities.put(StateKey.node(name), node));
            guests.forEach((name, guest) -> entities.put(StateKey.guest(name), guest));
            for (ConsumerRecord<byte[], byte[]> record : undecoded.values()) {
                if (!(decoder.decode(record) instanceof Received.Message message)) {
                    return Optional.empty();
                }
                entities.put(message.key(), message.body());
            }
            return Optional.of(new StatePrefix(entities, newest.offset() + 1, Instant.ofEpochMilli(newest.timestamp())));
        }
    }

    private void fold(ConsumerRecord<byte[], byte[]> record) {
        String key = keyOf(record);
        if (record.value() == null) {
            guests.keySet().removeIf(guest -> StateKey.guest(guest).equals(key));
            changedAt.keySet().retainAll(guests.keySet());
            history.keepOnly(guests.keySet());
            nodes.keySet().removeIf(node -> StateKey.node(node).equals(key));
        } else if (key.equals(StateKey.PROGRESS) || key.equals(StateKey.JOURNAL)) {
            undecoded.put(key, record);
        } else if (decoder.decode(record) instanceof Received.Message message) {
            switch (message.body()) {
                case NodeState node -> nodes.put(node.name(), node);
                case GuestState guest -> {
                    guests.put(guest.name(), guest);
                    history.see(guest);
                    changedAt.put(guest.name(), nanos.getAsLong());
                }
                case ClusterView view -> cluster = view;
                default -> { }
            }
        }
    }

    /** How many new records of the state were read. While it grows, the log and the decision maker work. */
    public long updates() {
        return updates.get();
    }

    /** The nodes by name. */
    public Map<String, NodeState> nodes() {
        return hasReachedEnd ? Map.copyOf(nodes) : Map.of();
    }

    /** The guest of that name; empty if there is none, or it was not read yet. */
    public Optional<GuestState> guest(String name) {
        return hasReachedEnd ? Optional.ofNullable(guests.get(name)) : Optional.empty();
    }

    /** The guests by name. */
    public Map<String, GuestState> guests() {
        return hasReachedEnd ? Map.copyOf(guests) : Map.of();
    }

    /** The cluster as a whole; empty before it was read, or decided. */
    public Optional<ClusterView> cluster() {
        return hasReachedEnd ? Optional.ofNullable(cluster) : Optional.empty();
    }

    /** All of it as one state, without the decision maker's progress; empty before it was read, or decided. */
    public Optional<ClusterState> state() {
        return cluster().map(view -> view.with(new Progress(-1, 0), nodes(), guests()));
    }

    /** Per guest for how long no other state of it has been read. */
    public Map<String, Duration> unchanged() {
        long now = nanos.getAsLong();
        Map<String, Duration> unchanged = new HashMap<>();
        changedAt.forEach((guest, at) -> unchanged.put(guest, Duration.ofNanos(Math.max(0, now - at))));
        return unchanged;
    }

    public GuestHistory history() {
        return history;
    }

    /** Records between what was read and the log's end, as Kafka said last; empty before it has said it. */
    public OptionalLong lag() {
        long known = lag;
        return known < 0 ? OptionalLong.empty() : OptionalLong.of(known);
    }

    /** Whether it reads no more though nobody closed it: it has begun and no turn has for {@link #STUCK}. */
    public boolean isStuck() {
        long last = turnedAt;
        return last != 0 && nanos.getAsLong() - last > STUCK.toNanos();
    }

    @Override
    public synchronized void close() {
        if (loop != null) {
            loop.close();
        }
    }
}
