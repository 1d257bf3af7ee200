package dev.holdfast.node.requests;

import dev.holdfast.cluster.wire.Outcome;
import dev.holdfast.cluster.wire.Submission;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.Origin;
import dev.holdfast.encoding.Received;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.messaging.RecordEncoder;
import dev.holdfast.messaging.Source;
import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks a request against what its author may ask for, and writes it anew. */
final class RequestWriter {

    private static final Logger LOG = LoggerFactory.getLogger(RequestWriter.class);
    private static final List<Topic> TOPICS =
            List.of(TopicCatalogue.OPERATOR_COMMANDS, TopicCatalogue.GUEST_SPECS, TopicCatalogue.CLUSTER_SETTINGS);
    private static final Outcome NO_REQUEST = new Outcome.Refused("the node cannot read this as a command, specification or setting");

    private final RecordDecoder decoder;
    private final RecordEncoder encoder;
    private final Supplier<Producer<byte[], byte[]>> producers;

    /** @param producers one for each request: they are rare */
    RequestWriter(Codecs codecs, Source source, Supplier<Producer<byte[], byte[]>> producers) {
        this.decoder = new RecordDecoder(codecs);
        this.encoder = new RecordEncoder(codecs, source, InstantSource.system());
        this.producers = producers;
    }

    Outcome write(Requester requester, Submission asked) {
        Optional<Topic> topic = TOPICS.stream().filter(each -> each.name().equals(asked.topic())).findFirst();
        if (topic.isEmpty()) {
            return NO_REQUEST;
        }
        if (asked.value().length == 0 && topic.get() == TopicCatalogue.GUEST_SPECS) {
            return write(requester, Optional.empty(), encoder.tombstone(topic.get(), asked.key()));
        }
        Received read = decoder.decode(
                new Origin(asked.topic(), 0, 0, Instant.now()), RecordEncoder.keyBytes(asked.key()), asked.value(),
                RecordEncoder.emptyHeaders());
        Optional<Record> body = read instanceof Received.Message message ? requester.named(message.body()) : Optional.empty();
        return body.map(named -> write(requester, body, encoder.record(topic.get(), asked.key(), named))).orElse(NO_REQUEST);
    }

    private Outcome write(Requester requester, Optional<Record> body, ProducerRecord<byte[], byte[]> record) {
        Optional<String> refusal = requester.refusal(body);
        if (refusal.isPresent()) {
            return new Outcome.Refused(refusal.get());
        }
        try (Producer<byte[], byte[]> producer = producers.get()) {
            long offset = producer.send(record).get().offset();
            if (body.isEmpty()) {
                // A tombstone has no place for a name.
                LOG.warn("{} has removed a guest with a tombstone, at {}@{}", requester, record.topic(), offset);
            }
            return new Outcome.Written(offset);
        } catch (ExecutionException | KafkaException failed) {
            return new Outcome.Unknown(String.valueOf(failed.getMessage()));
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            return new Outcome.Unknown("the node is stopping");
        }
    }
}
