package dev.holdfast.messaging;

import dev.holdfast.schemas.Topic;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.TopicExistsException;
import org.jspecify.annotations.NullMarked;

/**
 * The topics whose values are plain JSON. They are not of the catalogue: no decision rests on them, and Kafka limits them by their
 * size, so no clock deletes a record.
 */
@NullMarked
public final class GatewayTopics {
    /** Each decision, and each answer to a program, as a CloudEvent. */
    public static final String FEED = "cluster.feed";

    /** The answers that the gateway repeats when a request comes again. */
    public static final String ANSWERS = "holdfast-gateway-answers";

    /** Of one request, and of a batch of them as it is sent. */
    public static final int REQUEST_BYTES = 64 << 10;

    private static final String REQUESTS_PREFIX = "requests.";
    private static final int MIB = 1 << 20;

    private GatewayTopics() {}

    /** The topic that only this program may write. */
    public static String requestsOf(String program) {
        return REQUESTS_PREFIX + program;
    }

    public static boolean isOfRequests(String topic) {
        return topic.startsWith(REQUESTS_PREFIX);
    }

    public static NewTopic feed() {
        return topic(FEED, 128 * MIB, 16 * MIB, MIB);
    }

    public static NewTopic answers() {
        return topic(ANSWERS, 4 * MIB, MIB, MIB);
    }

    public static NewTopic requests(String program) {
        return topic(requestsOf(program), 8 * MIB, MIB, REQUEST_BYTES);
    }

    /** @throws ExecutionException with Kafka's reason */
    public static void createIfMissing(Admin admin, NewTopic topic) throws ExecutionException, InterruptedException {
        if (admin.listTopics().names().get().contains(topic.name())) {
            return;
        }
        try {
            admin.createTopics(List.of(topic)).all().get();
        } catch (ExecutionException failed) {
            if (!(failed.getCause() instanceof TopicExistsException)) {
                throw failed;
            }
        }
    }

    private static NewTopic topic(String name, int keptBytes, int segmentBytes, int batchBytes) {
        return new NewTopic(name, Topic.PARTITIONS, Topic.BROKERS_REPLICAS)
                .configs(Map.of(
                        TopicConfig.CLEANUP_POLICY_CONFIG,
                        TopicConfig.CLEANUP_POLICY_DELETE,
                        TopicConfig.RETENTION_MS_CONFIG,
                        "-1",
                        TopicConfig.RETENTION_BYTES_CONFIG,
                        String.valueOf(keptBytes),
                        TopicConfig.SEGMENT_BYTES_CONFIG,
                        String.valueOf(segmentBytes),
                        TopicConfig.MAX_MESSAGE_BYTES_CONFIG,
                        String.valueOf(batchBytes),
                        TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG,
                        "LogAppendTime",
                        TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG,
                        "2",
                        TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG,
                        "1"));
    }
}
