package dev.holdfast.gateway;

import dev.holdfast.messaging.ClientSettings;
import dev.holdfast.messaging.GatewayTopics;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** A consumer and a producer that commit what was read and what was written for it in one transaction. For one thread. */
final class TransactionalClients implements AutoCloseable {
    private static final Duration COMMIT_WITHIN = Duration.ofSeconds(10);
    private static final int RECORDS_AT_ONCE = 50;
    private static final int FETCH_BYTES = 64 << 10;

    private final Consumer<byte[], byte[]> consumer;
    private final Producer<byte[], byte[]> producer;

    /** @param name of the consumer group and of the transactions */
    TransactionalClients(ClientSettings clients, String name) {
        Map<String, Object> reader = clients.quietReader(name);
        reader.put(ConsumerConfig.GROUP_ID_CONFIG, name);
        reader.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        reader.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, RECORDS_AT_ONCE);
        reader.put(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, FETCH_BYTES);
        Map<String, Object> writer = clients.producer(name, COMMIT_WITHIN);
        writer.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, name);
        writer.put(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, (int) COMMIT_WITHIN.toMillis());
        this.consumer = new KafkaConsumer<>(reader);
        try {
            this.producer = new KafkaProducer<>(writer);
        } catch (RuntimeException failed) {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
            throw failed;
        }
    }

    static void createMissing(ClientSettings clients, List<NewTopic> topics)
            throws ExecutionException, InterruptedException {
        Admin admin = Admin.create(clients.admin("gateway"));
        try {
            for (NewTopic topic : topics) {
                GatewayTopics.createIfMissing(admin, topic);
            }
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    /** Shuts out the former holder of this name, and returns how far it has come. A partition that was never read is left out. */
    Map<TopicPartition, OffsetAndMetadata> takeOver(Set<TopicPartition> partitions) {
        producer.initTransactions();
        Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>(consumer.committed(partitions));
        committed.values().removeIf(Objects::isNull);
        return committed;
    }

    Consumer<byte[], byte[]> consumer() {
        return consumer;
    }

    void commit(List<ProducerRecord<byte[], byte[]>> records, Map<TopicPartition, OffsetAndMetadata> positions) {
        producer.beginTransaction();
        // The positions first: if they fail, no reader of uncommitted records sees a record twice.
        producer.sendOffsetsToTransaction(positions, consumer.groupMetadata());
        records.forEach(producer::send);
        producer.commitTransaction();
    }

    @Override
    public void close() {
        try {
            producer.close(Duration.ZERO);
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }
}
