package dev.holdfast.node.broker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.messaging.ClientSettings;
import dev.holdfast.node.Processes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;

/** Commits as the decision maker does, to several topics and with a position, until it is stopped. */
final class TransactionLoad {

    private static final List<String> TOPICS = List.of("first", "second", "third");
    /** So many that a power cut meets a commit in each of its steps. */
    private static final int WRITERS = 8;

    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    private final TransactionTopics topics;
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final List<KafkaProducer<byte[], byte[]>> producers = new ArrayList<>();
    private final List<Thread> writers = new ArrayList<>();

    /** Once for a cluster. Each broker is the preferred leader of one topic. */
    static void createTopics(Admin admin) throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(
                        new NewTopic(TOPICS.get(0), Map.of(0, List.of(1, 2, 3))),
                        new NewTopic(TOPICS.get(1), Map.of(0, List.of(2, 3, 1))),
                        new NewTopic(TOPICS.get(2), Map.of(0, List.of(3, 1, 2)))))
                .all()
                .get();
    }

    /** Returns once commits are under way. */
    TransactionLoad(String bootstrap, Admin admin) {
        topics = new TransactionTopics(bootstrap, admin);
        Map<String, Object> settings = new ClientSettings(bootstrap, "test").reader("positions");
        settings.put(ConsumerConfig.GROUP_ID_CONFIG, "transactions");
        ConsumerGroupMetadata group;
        try (KafkaConsumer<byte[], byte[]> member = new KafkaConsumer<>(settings)) {
            group = member.groupMetadata();
        }
        while (producers.size() < WRITERS) {
            String id = UUID.randomUUID().toString();
            KafkaProducer<byte[], byte[]> producer = topics.producer(id, TIMEOUT);
            producers.add(producer);
            writers.add(Thread.ofPlatform().daemon().start(() -> write(producer, id, group)));
        }
        Processes.await("transactions are committed", () -> acknowledged.size() > WRITERS);
    }

    private void write(KafkaProducer<byte[], byte[]> producer, String id, ConsumerGroupMetadata group) {
        try {
            for (long number = 0; !Thread.currentThread().isInterrupted(); number++) {
                String text = id + " " + number;
                producer.beginTransaction();
                TOPICS.forEach(topic -> producer.send(TransactionTopics.record(topic, text)));
                producer.sendOffsetsToTransaction(
                        Map.of(new TopicPartition(TOPICS.getFirst(), 0), new OffsetAndMetadata(number)), group);
                producer.commitTransaction();
                acknowledged.add(text);
            }
        } catch (KafkaException unknown) {
            System.out.println("a writer ends with an open outcome: " + unknown);
        }
    }

    /** Leaves the transactions as they are, as a power cut does. */
    void stop() throws InterruptedException {
        writers.forEach(Thread::interrupt);
        for (Thread writer : writers) {
            writer.join();
        }
        producers.forEach(producer -> producer.close(Duration.ZERO));
    }

    /** None stays open, each is on all topics or on none, and the acknowledged ones are there. */
    void assertWhole() {
        topics.awaitEnded(Topic.GROUP_METADATA_TOPIC_NAME);
        List<Set<String>> committed = TOPICS.stream()
                .map(topics::committed)
                .map(Set::copyOf)
                .distinct()
                .toList();
        assertThat(committed.size()).as("different contents of the topics").isEqualTo(1);
        assertThat(acknowledged)
                .filteredOn(text -> !committed.getFirst().contains(text))
                .as("lost")
                .isEmpty();
    }
}
