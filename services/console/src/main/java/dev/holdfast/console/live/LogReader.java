package dev.holdfast.console.live;

import dev.holdfast.encoding.Received;
import dev.holdfast.encoding.ValueCodec;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.LastBeats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** Reads the topics of a {@link LogFold} with one consumer. A fetch waits at the broker until there is a record. */
final class LogReader implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(500);

    /** A reader that catches up should reach the end in few batches. */
    private static final Map<String, Object> SETTINGS = Map.of(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 2_000);

    private final ClusterAccess access;
    private final RecordDecoder decoder;
    private final Map<TopicPartition, Long> next = new HashMap<>();
    private KafkaConsumer<byte[], byte[]> consumer;

    LogReader(ClusterAccess access) {
        this.access = access;
        this.decoder = new RecordDecoder(access.codecs());
    }

    Batch poll() {
        if (consumer == null) {
            open();
        }
        ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
        records.partitions()
                .forEach(each -> next.put(each, records.records(each).getLast().offset() + 1));
        List<Received> decoded = decode(records);
        if (decoded.stream().anyMatch(LogReader::hasUnknownSchema)) {
            access.registeredSchemas().ifPresent(access::use);
            decoded = decode(records);
        }
        return new Batch(
                decoded,
                LogFold.TOPICS.stream()
                        .filter(topic -> consumer.currentLag(partition(topic)).orElse(1) <= 0)
                        .collect(Collectors.toSet()));
    }

    private void open() {
        consumer = access.consumer(SETTINGS);
        List<TopicPartition> partitions =
                LogFold.TOPICS.stream().map(LogReader::partition).toList();
        consumer.assign(partitions);
        if (next.isEmpty()) {
            Map<TopicPartition, Long> begins = consumer.beginningOffsets(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            for (Topic topic : LogFold.TOPICS) {
                TopicPartition each = partition(topic);
                next.put(each, Math.max(begins.get(each), ends.get(each) - recordsWanted(topic)));
            }
        }
        next.forEach(consumer::seek);
    }

    private static long recordsWanted(Topic topic) {
        if (topic.equals(TopicCatalogue.CLUSTER_STATE)) {
            return Long.MAX_VALUE;
        }
        return topic.equals(TopicCatalogue.NODE_HEARTBEATS) ? LastBeats.RECORDS : RecentEvents.RECORDS;
    }

    private List<Received> decode(ConsumerRecords<byte[], byte[]> records) {
        List<Received> decoded = new ArrayList<>(records.count());
        for (ConsumerRecord<byte[], byte[]> record : records) {
            decoded.add(decoder.decode(record));
        }
        return decoded;
    }

    private static boolean hasUnknownSchema(Received received) {
        return received instanceof Received.Undecodable unread && unread.field().equals(ValueCodec.SCHEMA_ID);
    }

    private static TopicPartition partition(Topic topic) {
        return new TopicPartition(topic.name(), 0);
    }

    /** The next poll goes on with a new consumer. An old one would stay with a leader that is cut off. */
    void renew() {
        close();
    }

    @Override
    public void close() {
        if (consumer != null) {
            KafkaConsumer<byte[], byte[]> old = consumer;
            consumer = null;
            old.close(CloseOptions.timeout(Duration.ZERO));
        }
    }
}
