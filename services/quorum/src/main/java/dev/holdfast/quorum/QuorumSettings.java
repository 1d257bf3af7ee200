package dev.holdfast.quorum;

import dev.holdfast.messaging.ClientSettings;
import dev.holdfast.messaging.DecisionGroup;
import dev.holdfast.quorum.internals.WaitingConsumer;
import dev.holdfast.quorum.topology.Commits;
import dev.holdfast.quorum.topology.ConstantTimestamp;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.streams.StreamsConfig;

/**
 * What the quorum service of one node needs to know.
 *
 * @param cluster name of the cluster, for the source of what is written
 * @param node name of this node
 * @param clients how to reach Kafka
 * @param folder where Kafka Streams keeps its files; created if missing, and may be emptied while the service is down
 */
public record QuorumSettings(String cluster, String node, ClientSettings clients, Path folder) {

    /** How long heartbeats that change nothing may wait for their commit; all else is committed sooner, see {@link Commits}. */
    static final Duration COMMIT_INTERVAL = Duration.ofMillis(1_500);

    /** Longer than that, so that a transaction begins with its commit: one that a dead node left open holds up its successor. */
    private static final Duration LINGER = COMMIT_INTERVAL.plusMillis(500);

    /** Kafka counts the wait in the batch into it. What is left is how long a commit outlasts a log that stands still. */
    private static final Duration DELIVERY_TIMEOUT = COMMIT_INTERVAL.plusMillis(4_500);

    private static final int POLL_MS = 100;
    /** Records that one poll unpacks, and that wait in memory for each topic. Each may take 64 KiB, however small it was packed. */
    private static final int RECORDS_AT_ONCE = 50;
    /** Of one topic. The next heartbeats are fetched only when all of that is decided upon. */
    private static final int FETCH_BYTES = 64 * 1024;
    /** Above the longest commit. A thread that hangs for longer leaves the group, also where the coordinator is of an older release. */
    private static final int LONGEST_BETWEEN_POLLS_MS = 15_000;

    public QuorumSettings {
        required("cluster", cluster);
        required("node", node);
        if (clients == null) {
            throw new IllegalArgumentException("quorum.clients is missing; it must say how to reach Kafka");
        }
        if (folder == null) {
            throw new IllegalArgumentException("quorum.folder is missing; it must name a folder");
        }
    }

    /** Settings of one Kafka Streams client. */
    public Map<String, Object> streams() {
        Map<String, Object> settings = new HashMap<>(clients.streams());
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, DecisionGroup.APPLICATION);
        settings.put(StreamsConfig.STATE_DIR_CONFIG, folder.toString());
        settings.put(StreamsConfig.DEFAULT_TIMESTAMP_EXTRACTOR_CLASS_CONFIG, ConstantTimestamp.class);
        settings.put(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, COMMIT_INTERVAL.toMillis());
        settings.put(StreamsConfig.POLL_MS_CONFIG, POLL_MS);
        settings.put(StreamsConfig.BUFFERED_RECORDS_PER_PARTITION_CONFIG, RECORDS_AT_ONCE);
        settings.put(StreamsConfig.mainConsumerPrefix("max.poll.records"), RECORDS_AT_ONCE);
        settings.put(StreamsConfig.mainConsumerPrefix("max.partition.fetch.bytes"), FETCH_BYTES);
        settings.put(StreamsConfig.mainConsumerPrefix("max.poll.interval.ms"), LONGEST_BETWEEN_POLLS_MS);
        settings.put(WaitingConsumer.SETTING, WaitingConsumer.class);
        settings.put(StreamsConfig.TASK_TIMEOUT_MS_CONFIG, 5_000L);
        settings.put(StreamsConfig.ENABLE_METRICS_PUSH_CONFIG, false);
        settings.put(StreamsConfig.LOG_SUMMARY_INTERVAL_MS_CONFIG, -1L);
        // A commit sends what is due at once; before it nobody can read it, so batches may as well fill up.
        settings.put(StreamsConfig.producerPrefix("linger.ms"), (int) LINGER.toMillis());
        settings.put(StreamsConfig.producerPrefix("batch.size"), Commits.BATCH_BYTES);
        settings.put(StreamsConfig.producerPrefix("delivery.timeout.ms"), (int) DELIVERY_TIMEOUT.toMillis());
        // Of what fits into one commit zstd saves a tenth more, and takes a reader three times as long. This one also goes
        // on in plain Java where no native code can be loaded.
        settings.put(StreamsConfig.producerPrefix("compression.type"), "lz4");
        return settings;
    }

    private static void required(String field, String value) {
        if (value == null || value.isBlank()) {
            throw new IllegalArgumentException("quorum." + field + " is '" + value + "'; it must not be empty");
        }
    }
}
