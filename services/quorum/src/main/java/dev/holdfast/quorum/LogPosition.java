package dev.holdfast.quorum;

import dev.holdfast.messaging.DecisionGroup;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where the group goes on reading the heartbeat log (rule R10). If that is not known, or not on the log any more, it
 * is set to the log's start in so many words; the decision maker then finds that offsets do not continue where its
 * state ends, and freezes. On a new cluster both are zero and nothing is wrong.
 *
 * <p>On the other inputs it goes on after the newest record that it decided upon, also if somebody deleted the group: no command
 * is executed twice.
 */
final class LogPosition {

    private static final Logger LOG = LoggerFactory.getLogger(LogPosition.class);
    private static final TopicPartition LOG_PARTITION =
            new TopicPartition(TopicCatalogue.NODE_HEARTBEATS.name(), 0);

    private final Admin admin;
    private final DecidedInputs decided;

    LogPosition(Admin admin, DecidedInputs decided) {
        this.admin = admin;
        this.decided = decided;
    }

    /**
     * Makes sure that the group has a position on the log, and on the other inputs if it ever had one.
     *
     * @throws ExecutionException if Kafka cannot say, or another member of the group is at work and has none either
     */
    void ensure() throws ExecutionException, InterruptedException {
        // The position first: a member that is at work goes on meanwhile, and would seem to be beyond an older end.
        Map<TopicPartition, OffsetAndMetadata> positions = DecisionGroup.positions(admin);
        ensureInputs(positions.keySet());
        OffsetAndMetadata committed = positions.get(LOG_PARTITION);
        long start = offset(LOG_PARTITION, OffsetSpec.earliest());
        ListOffsetsResultInfo end = ask(LOG_PARTITION, OffsetSpec.latest());
        boolean valid = committed != null && committed.offset() >= start && !isTruncated(committed, end);
        if (valid) {
            return;
        }
        if (committed == null && start == 0) {
            LOG.info("no position on {} yet: reading begins at its start", LOG_PARTITION.topic());
        } else {
            LOG.error("position on {} is {}, the log holds {} to {}: reading starts at {}. The cluster freezes "
                            + "unless its state ends there",
                    LOG_PARTITION.topic(), committed == null ? "missing" : committed.offset(), start, end.offset(), start);
        }
        admin.alterStreamsGroupOffsets(
                DecisionGroup.APPLICATION, Map.of(LOG_PARTITION, new OffsetAndMetadata(start))).all().get();
    }

    /**
     * Whether the log has lost records before that position. Kafka truncates a log only under a later leader than the one that wrote
     * them, and deletes the positions with a topic. Any other broker that names an earlier end is taken for a deposed leader.
     */
    static boolean isTruncated(OffsetAndMetadata position, ListOffsetsResultInfo end) {
        boolean deposed = position.leaderEpoch().isPresent() && end.leaderEpoch().isPresent()
                && end.leaderEpoch().get() <= position.leaderEpoch().get();
        return position.offset() > end.offset() && !deposed;
    }

    private void ensureInputs(Set<TopicPartition> known) throws ExecutionException, InterruptedException {
        Set<String> unknown = new HashSet<>();
        for (Topic topic : TopicCatalogue.INPUTS) {
            TopicPartition partition = new TopicPartition(topic.name(), 0);
            // Of a topic on which nothing was ever written there is no position either.
            if (!partition.equals(LOG_PARTITION) && !known.contains(partition)
                    && offset(partition, OffsetSpec.latest()) > 0) {
                unknown.add(topic.name());
            }
        }
        Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
        if (!unknown.isEmpty()) {
            decided.next(unknown).forEach(
                    (topic, offset) -> next.put(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)));
        }
        if (!next.isEmpty()) {
            LOG.error("positions are missing, reading resumes after the last processed records: {}", next);
            admin.alterStreamsGroupOffsets(DecisionGroup.APPLICATION, next).all().get();
        }
    }

    private long offset(TopicPartition partition, OffsetSpec which) throws ExecutionException, InterruptedException {
        return ask(partition, which).offset();
    }

    private ListOffsetsResultInfo ask(TopicPartition partition, OffsetSpec which) throws ExecutionException, InterruptedException {
        return admin.listOffsets(Map.of(partition, which)).partitionResult(partition).get();
    }
}
