package dev.holdfast.messaging.retention;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;

/**
 * The disk on which one broker keeps its part of the log, as the broker says.
 *
 * @param size of the whole disk, in bytes
 * @param free what is left of it for the broker
 * @param topics what each topic takes there, Kafka's own included
 */
public record LogDisk(long size, long free, Map<String, Long> topics) {

    private static final int ANSWERS_WITHIN_MS = 2_000;

    public LogDisk {
        topics = Map.copyOf(topics);
    }

    /** What the whole log takes there. */
    public long taken() {
        return topics.values().stream().mapToLong(Long::longValue).sum();
    }

    /** By the broker's id; one that is off, does not answer or cannot tell is missing. */
    public static Map<Integer, LogDisk> ask(Admin admin) throws ExecutionException, InterruptedException {
        List<Integer> brokers = admin.describeCluster().nodes().get().stream().map(Node::id).toList();
        Map<Integer, LogDisk> disks = new TreeMap<>();
        for (Map.Entry<Integer, KafkaFuture<Map<String, LogDirDescription>>> asked :
                admin.describeLogDirs(brokers, new DescribeLogDirsOptions().timeoutMs(ANSWERS_WITHIN_MS))
                        .descriptions().entrySet()) {
            try {
                // A node has one folder for it.
                LogDirDescription folder = asked.getValue().get().values().iterator().next();
                if (folder.error() == null && folder.totalBytes().isPresent() && folder.usableBytes().isPresent()) {
                    disks.put(asked.getKey(), of(folder));
                }
            } catch (ExecutionException noAnswer) {
                // Whoever asks sees that it is missing.
            }
        }
        return disks;
    }

    private static LogDisk of(LogDirDescription folder) {
        Map<String, Long> topics = new HashMap<>();
        folder.replicaInfos().forEach((partition, replica) -> topics.merge(partition.topic(), replica.size(), Long::sum));
        return new LogDisk(folder.totalBytes().getAsLong(), folder.usableBytes().getAsLong(), topics);
    }
}
