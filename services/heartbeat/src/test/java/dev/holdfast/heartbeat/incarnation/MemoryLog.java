package dev.holdfast.heartbeat.incarnation;

import dev.holdfast.cluster.security.ServiceName;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.Received;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.Source;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.record.TimestampType;

/** Topics of one partition in memory, behind Kafka's mock clients. Every record is acknowledged at once. */
final class MemoryLog implements KafkaClients {

    static final Uuid TOPIC_ID = new Uuid(7, 7);
    private static final Codecs CODECS = Codecs.derivingIds();
    static final RecordDecoder DECODER = new RecordDecoder(CODECS);
    static final RecordEncoder ENCODER =
            new RecordEncoder(CODECS, new Source("test", "a", "heartbeat"), InstantSource.fixed(Instant.EPOCH));

    private final Map<String, List<ConsumerRecord<byte[], byte[]>>> topics = new HashMap<>();

    void put(Topic topic, String key, Record body) {
        append(ENCODER.record(topic, key, body));
    }

    /** The records of that type on the heartbeat topic. */
    synchronized <T> List<T> all(Class<T> type) {
        return records(TopicCatalogue.NODE_HEARTBEATS.name()).stream()
                .<Object>map(record -> ((Received.Message) DECODER.decode(record)).body())
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    /** Waits for a record of that type on the heartbeat topic that matches. */
    synchronized <T> T await(Class<T> type, Predicate<T> which) throws InterruptedException {
        while (all(type).stream().noneMatch(which)) {
            wait();
        }
        return all(type).stream().filter(which).findFirst().orElseThrow();
    }

    private synchronized long append(ProducerRecord<byte[], byte[]> sent) {
        List<ConsumerRecord<byte[], byte[]>> records = records(sent.topic());
        records.add(new ConsumerRecord<>(
                sent.topic(),
                0,
                records.size(),
                0L,
                TimestampType.CREATE_TIME,
                0,
                0,
                sent.key(),
                sent.value(),
                sent.headers(),
                Optional.empty()));
        notifyAll();
        return records.size() - 1;
    }

    private List<ConsumerRecord<byte[], byte[]>> records(String topic) {
        return topics.computeIfAbsent(topic, name -> new ArrayList<>());
    }

    private synchronized Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) {
        return partitions.stream().collect(Collectors.toMap(Function.identity(), each ->
                (long) records(each.topic()).size()));
    }

    @Override
    public KafkaClients of(ServiceName service) {
        return this;
    }

    @Override
    public Producer<byte[], byte[]> beats(Duration giveUpAfter) {
        return new Writer();
    }

    @Override
    public Producer<byte[], byte[]> reports(String use) {
        return new Writer();
    }

    @Override
    public Consumer<byte[], byte[]> reader(String use) {
        return new Reader();
    }

    /** Describes the heartbeat topic. Kafka's client library has no mock of this interface. */
    @Override
    public Admin admin(String use) {
        String name = TopicCatalogue.NODE_HEARTBEATS.name();
        TopicDescription topic = new TopicDescription(name, false, List.of(), null, TOPIC_ID);
        DescribeTopicsResult described =
                new DescribeTopicsResult(null, Map.of(name, KafkaFuture.completedFuture(topic))) {};
        return (Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(),
                new Class<?>[] {Admin.class},
                (proxy, method, arguments) -> method.getName().equals("describeTopics") ? described : null);
    }

    private final class Writer extends MockProducer<byte[], byte[]> {

        @Override
        public Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record, Callback callback) {
            RecordMetadata stored =
                    new RecordMetadata(new TopicPartition(record.topic(), 0), append(record), 0, 0, 0, 0);
            if (callback != null) {
                callback.onCompletion(stored, null);
            }
            return CompletableFuture.completedFuture(stored);
        }
    }

    /** Reads one topic. A poll waits for a record or a wakeup, so that no reading loop spins. */
    private final class Reader extends MockConsumer<byte[], byte[]> {

        private boolean woken;

        Reader() {
            super("none");
        }

        @Override
        public void assign(Collection<TopicPartition> partitions) {
            super.assign(partitions);
            partitions.forEach(partition -> updateBeginningOffsets(Map.of(partition, 0L)));
            updateEndOffsets(ends(partitions));
        }

        @Override
        public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
            return ends(partitions);
        }

        @Override
        public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
            TopicPartition partition = assignment().iterator().next();
            awaitFrom(partition.topic(), (int) position(partition)).forEach(this::addRecord);
            return super.poll(timeout);
        }

        private List<ConsumerRecord<byte[], byte[]>> awaitFrom(String topic, int offset) {
            synchronized (MemoryLog.this) {
                List<ConsumerRecord<byte[], byte[]>> records = records(topic);
                try {
                    while (records.size() <= offset && !woken) {
                        MemoryLog.this.wait();
                    }
                } catch (InterruptedException interrupted) {
                    throw new InterruptException(interrupted);
                }
                return List.copyOf(records.subList(offset, records.size()));
            }
        }

        @Override
        public void wakeup() {
            super.wakeup();
            synchronized (MemoryLog.this) {
                woken = true;
                MemoryLog.this.notifyAll();
            }
        }
    }
}
