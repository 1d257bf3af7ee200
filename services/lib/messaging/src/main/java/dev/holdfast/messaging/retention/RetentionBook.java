package dev.holdfast.messaging.retention;

import dev.holdfast.core.retention.Kept;
import dev.holdfast.core.retention.LogClock;
import dev.holdfast.schemas.TopicCatalogue;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/**
 * Where it is filed how long records are kept: as positions of two groups without members, whose metadata are the lines of
 * {@link Kept} and {@link LogClock}. So it is replicated, and never expires ({@code offsets.retention.minutes}). If somebody
 * deletes the groups, age is counted anew and everything is kept longer.
 */
public final class RetentionBook {

    private static final String KEPT = "holdfast-retention";
    private static final String CLOCK = "holdfast-log-clock";
    private static final TopicPartition BEATS = new TopicPartition(TopicCatalogue.NODE_HEARTBEATS.name(), 0);

    private final Admin admin;

    /** @param admin owned and closed by the caller */
    public RetentionBook(Admin admin) {
        this.admin = admin;
    }

    /** By the topic's name; a topic that nobody looked at yet is missing. */
    public Map<String, Kept> kept() throws ExecutionException, InterruptedException {
        Map<String, Kept> kept = new HashMap<>();
        positions(KEPT).forEach((partition, filed) ->
                kept.put(partition.topic(), Kept.parse(filed.metadata(), filed.offset())));
        return kept;
    }

    public LogClock clock() throws ExecutionException, InterruptedException {
        OffsetAndMetadata filed = positions(CLOCK).get(BEATS);
        return filed == null ? LogClock.BEGIN : LogClock.parse(filed.metadata());
    }

    public void file(Map<String, Kept> kept) throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetAndMetadata> positions = new HashMap<>();
        kept.forEach((topic, each) ->
                positions.put(new TopicPartition(topic, 0), new OffsetAndMetadata(each.deleted(), each.text())));
        if (!positions.isEmpty()) {
            admin.alterConsumerGroupOffsets(KEPT, positions).all().get();
        }
    }

    /** @param readTo offset after the newest beat that was counted */
    public void file(LogClock clock, long readTo) throws ExecutionException, InterruptedException {
        admin.alterConsumerGroupOffsets(CLOCK, Map.of(BEATS, new OffsetAndMetadata(readTo, clock.text()))).all().get();
    }

    private Map<TopicPartition, OffsetAndMetadata> positions(String group) throws ExecutionException, InterruptedException {
        try {
            Map<TopicPartition, OffsetAndMetadata> positions =
                    new HashMap<>(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get());
            positions.values().removeIf(Objects::isNull);
            return positions;
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof GroupIdNotFoundException) {
                return Map.of();
            }
            throw failed;
        }
    }
}
