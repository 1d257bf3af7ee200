package dev.holdfast.broker;

import java.io.File;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import kafka.server.KafkaConfig;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.storage.internals.checkpoint.CleanShutdownFileHandler;
import org.apache.kafka.storage.internals.checkpoint.OffsetCheckpointFile;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a broker keep its place among the replicas that may lead, although it crashed.
 *
 * <p>Kafka takes that place away (KIP-966), because a crash loses what was not flushed. After a loss of power of all
 * brokers the partitions then have no leader before the last broker is back, which may be never. Here a record is on the
 * disk before it is acknowledged ({@code flush.messages=1}), so a crash loses nothing: once Kafka's own recovery has
 * mended the logs, they are closed in order, in the name of the registration that the crash ended. The controller asks for
 * no more ({@code ClusterControlManager.registerBroker}), and every election stays a clean one.
 */
final class CrashRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(CrashRecovery.class);
    /** Two minutes of an idle cluster, whose quorum writes four records a second (metadata.max.idle.interval.ms). */
    private static final long MOST_RECORDS_BEHIND = 480;

    private final KafkaConfig config;
    private final File logDir;
    private final Uuid directory;
    private final long quorumLogEnd;

    /**
     * @param directory    id of the log directory
     * @param quorumLogEnd where this node's copy of the quorum's log ended before anything was started
     */
    CrashRecovery(KafkaConfig config, Uuid directory, long quorumLogEnd) {
        this.config = config;
        this.logDir = new File(config.logDirs().getFirst());
        this.directory = directory;
        this.quorumLogEnd = quorumLogEnd;
    }

    /**
     * To be called before the broker is started. If the disk is in doubt, Kafka recovers the logs by itself, and the broker
     * may lead once it is in sync.
     *
     * @param quorum what the quorum knows now, this node's present controller included
     */
    void run(MetadataImage quorum) {
        BrokerRegistration last = quorum.cluster().broker(config.nodeId());
        if (last == null) {
            return;
        }
        Optional<String> doubt = doubt(last, directory, quorumLogEnd, quorum.offset());
        CleanShutdownFileHandler end = new CleanShutdownFileHandler(logDir.getPath());
        try {
            if (doubt.isEmpty() && !end.exists()) {
                doubt = recover(last.epoch());
            }
            if (doubt.isEmpty()) {
                // Also over an older one: whoever crashed before it opened its logs has registered since they were closed.
                end.write(last.epoch());
            }
        } catch (Exception failed) {
            LOG.error("the broker's logs are not recovered yet", failed);
            doubt = Optional.of(failed.toString());
        }
        doubt.ifPresent(why -> LOG.info("this broker leads no partition before it is in sync: {}", why));
    }

    /**
     * Why this disk may lack records that this broker has acknowledged; empty if it has them all. A disk that is known to
     * be older than the log belongs here.
     *
     * @param last the broker's last registration: its epoch is the offset of the quorum's log at which it stands
     */
    static Optional<String> doubt(BrokerRegistration last, Uuid directory, long quorumLogEnd, long quorumEnd) {
        if (!last.directories().contains(directory)) {
            return Optional.of("its disk is not the one it last registered with");
        }
        if (quorumLogEnd <= last.epoch()) {
            return Optional.of("its disk is older than its last registration");
        }
        long behind = quorumEnd - quorumLogEnd;
        return behind > MOST_RECORDS_BEHIND
                ? Optional.of("it was away while " + behind + " records were written to the quorum's log")
                : Optional.empty();
    }

    /** Recovers the logs as the broker would, and closes them. */
    private Optional<String> recover(long epoch) throws Exception {
        Set<?> metrics = Set.copyOf(KafkaYammerMetrics.defaultRegistry().allMetrics().keySet());
        KafkaScheduler scheduler = new KafkaScheduler(1);
        scheduler.startup();
        try (BrokerTopicStats stats = new BrokerTopicStats(false)) {
            LogManager logs = kafka.log.LogManager.apply(config, Set.of(), topic -> new Properties(),
                    scheduler, Time.SYSTEM, stats, new LogDirFailureChannel(1));
            Optional<String> missing = Optional.of("its logs cannot be recovered");
            try {
                logs.loadLogs(logs.currentDefaultConfig(), Map.of(), log -> false);
                missing = missing(logs);
            } finally {
                logs.shutdown(epoch);
                if (missing.isPresent()) {
                    new CleanShutdownFileHandler(logDir.getPath()).delete();
                }
            }
            missing.ifPresent(what -> LOG.warn("the disk has lost written data: {}", what));
            return missing;
        } finally {
            scheduler.shutdown();
            // They would show these logs, which are closed, and keep them in memory.
            KafkaYammerMetrics.defaultRegistry().allMetrics().keySet().stream()
                    .filter(name -> name.getGroup().equals("kafka.log") && !metrics.contains(name))
                    .forEach(KafkaYammerMetrics.defaultRegistry()::removeMetric);
        }
    }

    /** A disk that forgot what it had flushed shows it, if more than the last seconds are gone. */
    private Optional<String> missing(LogManager logs) throws IOException {
        OffsetCheckpointFile committed = new OffsetCheckpointFile(
                new File(logDir, ReplicaManager.HighWatermarkFilename()), new LogDirFailureChannel(1));
        for (Map.Entry<TopicPartition, Long> each : committed.read().entrySet()) {
            Optional<UnifiedLog> log = logs.getLog(each.getKey(), false);
            if (log.isEmpty() || log.get().logEndOffset() < each.getValue()) {
                return Optional.of(each.getKey() + " ends at " + (log.isEmpty() ? "nothing" : log.get().logEndOffset())
                        + ", and " + each.getValue() + " records of it were committed");
            }
        }
        return Optional.empty();
    }
}
