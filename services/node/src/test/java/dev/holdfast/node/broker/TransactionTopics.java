package dev.holdfast.node.broker;

import dev.holdfast.messaging.ClientSettings;
import dev.holdfast.node.Processes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** Writes texts in transactions, and reads what came of them. */
final class TransactionTopics {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final ClientSettings settings;
    private final Admin admin;

    TransactionTopics(String bootstrap, Admin admin) {
        this.settings = new ClientSettings(bootstrap, "test");
        this.admin = admin;
    }

    /** Ready to begin a transaction, which Kafka aborts after that timeout. */
    KafkaProducer<byte[], byte[]> producer(String id, Duration timeout) {
        Map<String, Object> producing = settings.producer(id, PATIENCE);
        producing.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, id);
        producing.put(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, (int) timeout.toMillis());
        producing.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, PATIENCE.toMillis());
        KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(producing);
        producer.initTransactions();
        return producer;
    }

    static ProducerRecord<byte[], byte[]> record(String topic, String text) {
        return new ProducerRecord<>(topic, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Waits until the coordinator has noted how that producer's transaction ends. */
    void awaitDecided(String id) {
        await(
                "the transaction of " + id + " is decided",
                () -> admin.describeTransactions(List.of(id)).description(id),
                found -> found.state() != TransactionState.ONGOING);
    }

    /** Waits until each transaction on that topic has its marker. */
    void awaitEnded(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        await(
                "every transaction on " + topic + " has ended",
                () -> admin.describeProducers(List.of(partition)).partitionResult(partition),
                found -> found.activeProducers().stream()
                        .allMatch(producer ->
                                producer.currentTransactionStartOffset().isEmpty()));
    }

    private static <T> void await(String what, Supplier<KafkaFuture<T>> question, Predicate<T> wanted) {
        Processes.await(what, () -> {
            try {
                return wanted.test(
                        question.get().toCompletionStage().toCompletableFuture().join());
            } catch (CompletionException noLeaderYet) {
                return false;
            }
        });
    }

    /** The texts that were committed, once no transaction is open. */
    List<String> committed(String topic) {
        awaitEnded(topic);
        List<TopicPartition> partition = List.of(new TopicPartition(topic, 0));
        List<String> texts = new ArrayList<>();
        Map<String, Object> reading = settings.reader("texts");
        // The end of the log: a marker that is written counts for the stable end only when it is replicated.
        reading.remove("isolation.level");
        long end;
        try (KafkaConsumer<byte[], byte[]> reader = new KafkaConsumer<>(reading)) {
            end = reader.endOffsets(partition, PATIENCE).get(partition.getFirst());
        }
        try (KafkaConsumer<byte[], byte[]> reader = new KafkaConsumer<>(settings.reader("texts"))) {
            reader.assign(partition);
            reader.seek(partition.getFirst(), 0);
            Processes.await(topic + " is read", () -> {
                reader.poll(Duration.ofMillis(200))
                        .forEach(each -> texts.add(new String(each.value(), StandardCharsets.UTF_8)));
                return reader.position(partition.getFirst(), PATIENCE) >= end;
            });
        }
        return texts;
    }
}
