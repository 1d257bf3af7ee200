package dev.holdfast.node.retention;

import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.retention.Kept;
import dev.holdfast.core.retention.LogClock;
import dev.holdfast.messaging.DecisionGroup;
import dev.holdfast.messaging.retention.LogDisk;
import dev.holdfast.messaging.retention.RetentionBook;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one place that deletes records of our topics. */
final class Retention {

    private static final Logger LOG = LoggerFactory.getLogger(Retention.class);
    /** Kafka removes files up to 6 minutes after their records (log.retention.check.interval.ms, file.delete.delay.ms). */
    private static final Duration BETWEEN_CUTS = Duration.ofMinutes(7);

    private static final List<Topic> TOPICS =
            TopicCatalogue.ALL.stream().filter(topic -> topic.keptFor() != null).toList();

    private final Admin admin;
    private final RetentionBook book;
    private final TopicDates dates;
    private final Collection<String> voters;
    private long cutAt = System.nanoTime() - BETWEEN_CUTS.toNanos();

    /** @param admin owned and closed by the caller; may do everything */
    Retention(Admin admin, Collection<String> voters) {
        this.admin = admin;
        this.book = new RetentionBook(admin);
        this.dates = new TopicDates(admin);
        this.voters = voters;
    }

    /**
     * Looks once how old records are, and deletes what is due.
     *
     * @param newest reads the end of the heartbeat log
     */
    void look(Supplier<List<Heartbeat>> newest) throws ExecutionException, InterruptedException {
        Map<String, Long> starts = offsets(OffsetSpec.earliest());
        Map<String, Kept> filed = book.kept();
        Map<String, Kept> known = dates.leaveToUs(filed, starts);
        // The ends before the beats: a record is then taken for younger than it is, never for older.
        Map<String, Long> ends = offsets(OffsetSpec.latest());
        LogClock clock = book.clock()
                .after(newest.get().stream().filter(beat -> voters.contains(beat.node())).toList(), voters.size());
        book.file(clock, ends.get(TopicCatalogue.NODE_HEARTBEATS.name()));
        Map<String, Kept> next = new TreeMap<>();
        known.forEach((topic, kept) -> next.put(topic, kept.after(clock.now(), ends.get(topic))));
        makeRoom(next, clock.now());
        book.file(next.entrySet().stream()
                .filter(each -> !each.getValue().equals(filed.get(each.getKey())))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
        delete(next, starts);
    }

    private void makeRoom(Map<String, Kept> kept, Duration now) throws ExecutionException, InterruptedException {
        if (System.nanoTime() - cutAt < BETWEEN_CUTS.toNanos()) {
            return;
        }
        Shortage.cut(LogDisk.ask(admin).values(), kept, now).ifPresent(cut -> {
            kept.put(cut.getKey(), cut.getValue());
            cutAt = System.nanoTime();
            LOG.warn("a disk is nearly full: deleting the oldest records of {} early, up to offset {}",
                    cut.getKey(), cut.getValue().deleted());
        });
    }

    private void delete(Map<String, Kept> kept, Map<String, Long> starts) throws ExecutionException, InterruptedException {
        Map<String, Long> due = new HashMap<>();
        kept.forEach((topic, each) -> {
            if (each.deleted() > starts.get(topic)) {
                due.put(topic, each.deleted());
            }
        });
        if (due.isEmpty()) {
            return;
        }
        Map<String, Long> decided = decided();
        TopicCatalogue.INPUTS.forEach(input ->
                due.computeIfPresent(input.name(), (topic, end) -> Math.min(end, decided.getOrDefault(topic, 0L))));
        due.entrySet().removeIf(each -> each.getValue() <= starts.get(each.getKey()));
        if (!due.isEmpty()) {
            LOG.info("old records are deleted, up to these offsets: {}", due);
            admin.deleteRecords(due.entrySet().stream().collect(Collectors.toMap(
                    each -> partition(each.getKey()), each -> RecordsToDelete.beforeOffset(each.getValue())))).all().get();
        }
    }

    /** How far the decision maker has read: what it has not read is never old. */
    private Map<String, Long> decided() throws ExecutionException, InterruptedException {
        Map<String, Long> decided = new HashMap<>();
        DecisionGroup.positions(admin).forEach((partition, position) -> decided.put(partition.topic(), position.offset()));
        return decided;
    }

    private Map<String, Long> offsets(OffsetSpec which) throws ExecutionException, InterruptedException {
        Map<String, Long> offsets = new HashMap<>();
        admin.listOffsets(TOPICS.stream().collect(Collectors.toMap(topic -> partition(topic.name()), topic -> which)))
                .all().get()
                .forEach((partition, found) -> offsets.put(partition.topic(), found.offset()));
        return offsets;
    }

    private static TopicPartition partition(String topic) {
        return new TopicPartition(topic, 0);
    }
}
