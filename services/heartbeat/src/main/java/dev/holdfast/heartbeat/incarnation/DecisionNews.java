package dev.holdfast.heartbeat.incarnation;

import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.event.ClusterEvent.SettingsApplied;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.event.WatchdogEvent;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.messaging.ReadingLoop;
import dev.holdfast.encoding.Received;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Hears what is decided from now on that changes how this node lives: which settings come into force, that it is
 * fenced, and who gets no more promises. It reads what was decided, not what was asked for: a record on {@code cluster.settings} that was refused, or
 * that nobody has decided about, is none of a node's business. Owns the consumer it is given.
 */
final class DecisionNews implements AutoCloseable {

    private static final TopicPartition EVENTS = new TopicPartition(TopicCatalogue.CLUSTER_EVENTS.name(), 0);
    private static final Duration POLL = Duration.ofMillis(500);

    /** Told in the thread that reads. */
    interface Listener {

        /** These settings are in force from now on. */
        void take(ClusterSettings settings);

        /** An incarnation of this node is fenced, perhaps an earlier one. */
        void fenced(NodeFenced fence);

        /** A test of this node's watchdog device goes on, or is over. */
        default void watchdog(WatchdogEvent event) {}

        /** Whether that other node gets no more promises (rule V7). */
        default void refusePromises(String node, boolean refuses) {}
    }

    private final String node;
    private final Consumer<byte[], byte[]> consumer;
    private final RecordDecoder decoder;
    private final ReadingLoop loop;
    private Listener listener;

    DecisionNews(String node, Consumer<byte[], byte[]> consumer, RecordDecoder decoder) {
        this.node = node;
        this.consumer = consumer;
        this.decoder = decoder;
        this.loop = new ReadingLoop("decisions-for-node", consumer, POLL, this::read);
    }

    /** Fixes the place from which on it hears. Call before the settings to begin with are read: none is missed then. */
    void position() {
        consumer.assign(List.of(EVENTS));
        consumer.seekToEnd(List.of(EVENTS));
        consumer.position(EVENTS);
    }

    /** Tells of all that is decided from that place on, in a thread of its own until closed. */
    void follow(Listener told) {
        listen(told);
        loop.begin();
    }

    void listen(Listener told) {
        listener = told;
    }

    void read() {
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
            if (decoder.decode(record) instanceof Received.Message message && message.body() instanceof Decision decision) {
                tell(decision);
            }
        }
    }

    private void tell(Decision decision) {
        switch (decision.event()) {
            case SettingsApplied applied -> listener.take(applied.settings());
            case NodeFenced fence when fence.node().equals(node) -> listener.fenced(fence);
            case WatchdogEvent test when test.node().equals(node) -> listener.watchdog(test);
            default -> PromiseRules.refusalBy(decision.event()).ifPresent(change -> listener.refusePromises(change.node(), change.isRefused()));
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
