package dev.holdfast.messaging;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListStreamsGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** The decision maker as the brokers know it. */
public final class DecisionGroup {

    /** The application id of Kafka Streams. It names the group, and begins each transactional id. */
    public static final String APPLICATION = "holdfast-quorum";

    /** The topic that holds its state. */
    public static final String CHANGELOG = APPLICATION + "-state-changelog";

    /** As every topic of ours, but with small segments, so that compaction keeps a cold restore short. */
    public static final Map<String, String> CHANGELOG_SETTINGS = Map.of(
            "cleanup.policy", "compact",
            "min.insync.replicas", "2",
            "unclean.leader.election.enable", "false",
            "flush.messages", "1",
            "segment.bytes", String.valueOf(4 << 20),
            "min.cleanable.dirty.ratio", "0.2",
            "max.message.bytes", String.valueOf(1 << 20));

    private DecisionGroup() {}

    /** Whether the member of the group with that client id runs on that node. Kafka Streams names it after its thread. */
    public static boolean isMemberOf(String node, String clientId) {
        return clientId.startsWith(node + "-streams-StreamThread-");
    }

    /** The positions that the group has; none if there is no group. */
    public static Map<TopicPartition, OffsetAndMetadata> positions(Admin admin)
            throws ExecutionException, InterruptedException {
        try {
            Map<TopicPartition, OffsetAndMetadata> positions =
                    new HashMap<>(admin.listStreamsGroupOffsets(Map.of(APPLICATION, new ListStreamsGroupOffsetsSpec()))
                            .partitionsToOffsetAndMetadata(APPLICATION)
                            .get());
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
