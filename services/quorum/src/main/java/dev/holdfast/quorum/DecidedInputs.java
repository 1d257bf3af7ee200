package dev.holdfast.quorum;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.message.Position;
import dev.holdfast.encoding.Received;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.TopicReader;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/**
 * How far the decision maker has come on its inputs by its own word: each decision names the record that led to it, and every
 * command and specification leads to one. It is read only when the group's own positions are lost.
 */
final class DecidedInputs {

    private static final TopicPartition EVENTS = new TopicPartition(TopicCatalogue.CLUSTER_EVENTS.name(), 0);
    private static final Duration POLL = Duration.ofMillis(500);
    private static final long RECORDS_AT_ONCE = 5_000;

    private final Supplier<Consumer<byte[], byte[]>> readers;
    private final RecordDecoder decoder;

    /** @param readers make consumers of committed records */
    DecidedInputs(Supplier<Consumer<byte[], byte[]>> readers, RecordDecoder decoder) {
        this.readers = readers;
        this.decoder = decoder;
    }

    /** By topic the offset after the newest record that led to a decision; topics of which none did are missing. */
    Map<String, Long> next(Set<String> topics) {
        Map<String, Long> next = new HashMap<>();
        try (Consumer<byte[], byte[]> consumer = readers.get()) {
            consumer.assign(List.of(EVENTS));
            long first = consumer.beginningOffsets(List.of(EVENTS)).get(EVENTS);
            long end = consumer.endOffsets(List.of(EVENTS)).get(EVENTS);
            while (end > first && !next.keySet().containsAll(topics)) {
                long from = Math.max(first, end - RECORDS_AT_ONCE);
                read(consumer, from, end, topics).forEach((topic, offset) -> next.merge(topic, offset, Math::max));
                end = from;
            }
        }
        return next;
    }

    private Map<String, Long> read(Consumer<byte[], byte[]> consumer, long from, long end, Set<String> topics) {
        Map<String, Long> next = new HashMap<>();
        TopicReader reader = new TopicReader(consumer, decoder);
        consumer.seek(EVENTS, from);
        while (consumer.position(EVENTS) < end) {
            for (Received received : reader.poll(POLL)) {
                if (received instanceof Received.Message message && message.body() instanceof Decision decision) {
                    Position input = decision.cause().input();
                    if (topics.contains(input.topic())) {
                        next.merge(input.topic(), input.offset() + 1, Math::max);
                    }
                }
            }
        }
        return next;
    }
}
