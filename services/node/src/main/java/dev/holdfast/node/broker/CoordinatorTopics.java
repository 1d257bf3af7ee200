package dev.holdfast.node.broker;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Keeps the topics of Kafka's two coordinators short. A broker that takes one over reads all of it before anything can be decided, and
 * every commit adds to both. Kafka compacts no segment that it still writes, and by default only once half of a topic is new.
 */
final class CoordinatorTopics {

    /** What clusters were made with before broker.properties named the smallest segment that Kafka accepts. */
    static final String EARLIER_SEGMENT_BYTES = "16777216";

    static final String SEGMENT_BYTES = "1048576";
    static final String DIRTY_RATIO = "0.1";

    private static final List<ConfigResource> TOPICS = Stream.of("__consumer_offsets", "__transaction_state")
            .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
            .toList();

    private CoordinatorTopics() {}

    /** Leaves what a person has set. Safe to repeat. */
    static void keepShort(Admin admin) throws ExecutionException, InterruptedException {
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        admin.describeConfigs(TOPICS).all().get().forEach((topic, config) -> changes.put(topic, missing(config)));
        changes.values().removeIf(Collection::isEmpty);
        if (!changes.isEmpty()) {
            admin.incrementalAlterConfigs(changes).all().get();
        }
    }

    private static List<AlterConfigOp> missing(Config config) {
        List<AlterConfigOp> changes = new ArrayList<>();
        if (config.get(TopicConfig.SEGMENT_BYTES_CONFIG).value().equals(EARLIER_SEGMENT_BYTES)) {
            changes.add(set(TopicConfig.SEGMENT_BYTES_CONFIG, SEGMENT_BYTES));
        }
        if (config.get(TopicConfig.MIN_CLEANABLE_DIRTY_RATIO_CONFIG).isDefault()) {
            changes.add(set(TopicConfig.MIN_CLEANABLE_DIRTY_RATIO_CONFIG, DIRTY_RATIO));
        }
        return changes;
    }

    private static AlterConfigOp set(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }
}
