package dev.holdfast.messaging.security;

import dev.holdfast.schemas.Topic;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the versions of the {@link AccessList}. All are kept, and of two with one number the first counts. The topic is not of the
 * catalogue: only clusters with access control have it, and no decision rests on it.
 */
public final class AccessTopic {

    public static final String NAME = "cluster.access";

    private static final Logger LOG = LoggerFactory.getLogger(AccessTopic.class);
    private static final TopicPartition PARTITION = new TopicPartition(NAME, 0);
    private static final Duration POLL = Duration.ofMillis(500);
    private static final int MOST_EMPTY_POLLS = 20;

    private final Consumer<byte[], byte[]> consumer;
    private AccessList newest = AccessList.NONE;

    /** @param consumer closed by the caller */
    public AccessTopic(Consumer<byte[], byte[]> consumer) {
        this.consumer = consumer;
    }

    public static NewTopic wanted() {
        return new NewTopic(NAME, Topic.PARTITIONS, Topic.BROKERS_REPLICAS).configs(Map.of(
                TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE,
                TopicConfig.RETENTION_MS_CONFIG, "-1",
                TopicConfig.RETENTION_BYTES_CONFIG, "-1",
                TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG, "LogAppendTime",
                TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, "2",
                TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG, "1"));
    }

    public static ProducerRecord<byte[], byte[]> record(AccessList list) {
        return new ProducerRecord<>(NAME, 0, null, list.json().getBytes(StandardCharsets.UTF_8));
    }

    /** The list in force; {@link AccessList#NONE} if there is none, or no topic. */
    public AccessList readToEnd() {
        if (consumer.assignment().isEmpty()) {
            if (consumer.partitionsFor(NAME).isEmpty()) {
                return newest;
            }
            consumer.assign(List.of(PARTITION));
            consumer.seekToBeginning(List.of(PARTITION));
        }
        long end = consumer.endOffsets(List.of(PARTITION)).get(PARTITION);
        int empty = 0;
        while (consumer.position(PARTITION) < end) {
            if (!poll() && ++empty > MOST_EMPTY_POLLS) {
                throw new TimeoutException(NAME + " cannot be read to its end");
            }
        }
        return newest;
    }

    private boolean poll() {
        ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
        for (ConsumerRecord<byte[], byte[]> record : records) {
            try {
                AccessList read = AccessList.parse(Objects.requireNonNullElse(record.value(), new byte[0]), newest);
                newest = read.version() > newest.version() ? read : newest;
            } catch (IOException foreign) {
                LOG.warn("{}@{} is not an access list and is ignored", NAME, record.offset());
            }
        }
        return !records.isEmpty();
    }
}
