package dev.holdfast.gateway;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.core.text.StoredText;
import dev.holdfast.messaging.GatewayTopics;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The last answers to requests with an id. Their topic is written in the transaction of the answer, so each gateway knows them. */
final class AnswerMemory {
    /** For each account, so that a busy program does not push out the answers of another. */
    static final int MOST = 500;

    private static final TopicPartition PARTITION = new TopicPartition(GatewayTopics.ANSWERS, 0);
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final int MOST_EMPTY_POLLS = 10;
    private static final int LONGEST_TEXT = 300;

    private final Map<String, SequencedMap<String, Entry>> byPrincipal = new HashMap<>();

    /** As it is stored. */
    record Entry(
            String principal,
            String requestId,
            String fingerprint,
            RequestAnswer.Result result,
            String text,
            @Nullable String commandId) {}

    /** Reads the topic to its end. Call it after the former gateway is shut out. */
    void load(Consumer<byte[], byte[]> consumer) {
        consumer.assign(List.of(PARTITION));
        consumer.seekToEnd(List.of(PARTITION));
        long end = consumer.position(PARTITION);
        consumer.seekToBeginning(List.of(PARTITION));
        int emptyPolls = 0;
        while (consumer.position(PARTITION) < end) {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
            records.forEach(record -> restore(record.value()));
            if (records.isEmpty() && ++emptyPolls > MOST_EMPTY_POLLS) {
                throw new KafkaException(GatewayTopics.ANSWERS + " cannot be read to its end");
            }
        }
    }

    void restore(byte[] stored) {
        try {
            put(JSON.readValue(stored, Entry.class));
        } catch (IOException | RuntimeException foreign) {
            LoggerFactory.getLogger(AnswerMemory.class)
                    .warn("A record of {} is not an answer, and is ignored", GatewayTopics.ANSWERS);
        }
    }

    /** What to say to a request whose id was answered before; empty if it is new. */
    Optional<RequestAnswer> recall(RequestRecord received, ProgramRequest request) {
        return Optional.ofNullable(byPrincipal.get(principalOf(received)))
                .map(entries -> entries.get(request.id()))
                .map(entry -> entry.fingerprint().equals(request.fingerprint())
                        ? repeated(entry)
                        : RequestAnswer.refused(
                                request.id(), "id", "id was used for another request. Give each request its own id"));
    }

    private static RequestAnswer repeated(Entry entry) {
        return new RequestAnswer(
                entry.requestId(), entry.result(), entry.text(), null, List.of(), entry.commandId(), true);
    }

    /**
     * Notes an answer, and returns the record that stores it. A request that the gateway refused has done nothing, so its id stays
     * free for a corrected one.
     */
    Optional<ProducerRecord<byte[], byte[]>> remember(
            RequestRecord received, ProgramRequest request, RequestAnswer answer) {
        boolean didNothing = answer.result() == RequestAnswer.Result.REFUSED && answer.commandId() == null;
        if (request.id() == null || didNothing || answer.isRepeated()) {
            return Optional.empty();
        }
        String text = StoredText.of(answer.text(), LONGEST_TEXT);
        Entry entry = new Entry(
                principalOf(received), request.id(), request.fingerprint(), answer.result(), text, answer.commandId());
        put(entry);
        try {
            return Optional.of(new ProducerRecord<>(GatewayTopics.ANSWERS, 0, null, JSON.writeValueAsBytes(entry)));
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private void put(Entry entry) {
        SequencedMap<String, Entry> entries =
                byPrincipal.computeIfAbsent(entry.principal(), _ -> new LinkedHashMap<>());
        entries.putLast(Objects.requireNonNull(entry.requestId()), entry);
        if (entries.size() > MOST) {
            entries.pollFirstEntry();
        }
    }

    private static String principalOf(RequestRecord received) {
        return received.program().principal(received.account());
    }
}
