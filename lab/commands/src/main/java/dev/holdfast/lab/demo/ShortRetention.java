package dev.holdfast.lab.demo;

import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.Failure;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/** Makes a cluster delete after minutes what it would delete after a week, so that a soak sees it happen. */
final class ShortRetention {

    private static final Duration PERIOD = Duration.ofMinutes(10);
    /** The smallest segment that Kafka accepts. */
    private static final int SEGMENT_BYTES = 1024 * 1024;

    private ShortRetention() {}

    static void apply(Admin admin) {
        Collection<AlterConfigOp> settings = List.of(
                set(TopicConfig.RETENTION_MS_CONFIG, PERIOD.toMillis()), set(TopicConfig.SEGMENT_BYTES_CONFIG, SEGMENT_BYTES));
        try {
            admin.incrementalAlterConfigs(Map.of(
                    new ConfigResource(ConfigResource.Type.TOPIC, TopicCatalogue.NODE_HEARTBEATS.name()), settings,
                    new ConfigResource(ConfigResource.Type.TOPIC, TopicCatalogue.REPLICA_REPORTS.name()), settings)).all().get();
        } catch (ExecutionException refused) {
            throw Failure.failed("the retention cannot be shortened: " + refused.getCause().getMessage(), refused);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            throw Failure.failed("interrupted");
        }
    }

    private static AlterConfigOp set(String name, long value) {
        return new AlterConfigOp(new ConfigEntry(name, String.valueOf(value)), AlterConfigOp.OpType.SET);
    }
}
