package dev.holdfast.messaging;

import dev.holdfast.core.event.Decision;
import dev.holdfast.encoding.CloudEvent;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.signature.RecordSigner;
import dev.holdfast.encoding.signature.SignedRecord;
import dev.holdfast.schemas.Topic;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;

/** Makes whole Kafka records: key, framed value and CloudEvents headers of one writer. */
public final class RecordEncoder {

    private final Codecs codecs;
    private final String source;
    private final InstantSource clock;
    private final Optional<RecordSigner> signer;

    /** One that signs nothing. */
    public RecordEncoder(Codecs codecs, Source source, InstantSource clock) {
        this(codecs, source, clock, Optional.empty());
    }

    /**
     * @param clock wall clock, for the header {@code ce_time} alone
     * @param signer signs what is signed, in the name of the node that writes; empty in a cluster without keys
     */
    public RecordEncoder(Codecs codecs, Source source, InstantSource clock, Optional<RecordSigner> signer) {
        this.codecs = codecs;
        this.source = source.toString();
        this.clock = clock;
        this.signer = signer;
    }

    /**
     * @param key what the topic's key means; empty for a topic without keys
     * @throws dev.holdfast.encoding.binding.BindingException if the topic cannot carry the body
     */
    public ProducerRecord<byte[], byte[]> record(Topic topic, String key, Record body) {
        byte[] keyBytes = keyBytes(key);
        byte[] value = value(topic, body);
        Headers headers = headers(key, body);
        signer.filter(unused -> SignedRecord.isOn(topic.name()))
                .ifPresent(signing -> headers.add(SignedRecord.HEADER, signing.sign(topic.name(), keyBytes, value)));
        return new ProducerRecord<>(topic.name(), 0, keyBytes, value, headers);
    }

    /**
     * A record without a value: removes what the key names.
     *
     * @throws IllegalArgumentException if removing means nothing on that topic
     */
    public ProducerRecord<byte[], byte[]> tombstone(Topic topic, String key) {
        if (!topic.tombstones()) {
            throw new IllegalArgumentException("topic " + topic + " has no removals; key " + key);
        }
        return new ProducerRecord<>(topic.name(), 0, keyBytes(key), null);
    }

    /** The framed value alone. */
    public byte[] value(Topic topic, Record body) {
        return codecs.of(topic).encode(body);
    }

    /** The headers alone, with a random UUID as the event id. */
    public Headers headers(String key, Record body) {
        return headers(UUID.randomUUID().toString(), key, body);
    }

    /**
     * The headers alone, of a record that is told from others of this source by what it is.
     *
     * @param eventId unique for this source
     */
    public Headers headers(String eventId, String key, Record body) {
        Headers headers = emptyHeaders();
        CloudEvent.of(eventId, body, source, clock.instant(), key).headers().forEach(headers::add);
        if (body instanceof Decision decision) {
            headers.add(CloudEvent.DECISION_TYPE, CloudEvent.typeOf(decision.event()).getBytes(StandardCharsets.UTF_8));
        }
        return headers;
    }

    /** The key alone: UTF-8, or null if empty. */
    public static byte[] keyBytes(String key) {
        return key.isEmpty() ? null : key.getBytes(StandardCharsets.UTF_8);
    }

    /** Kafka has no public class for them. */
    public static Headers emptyHeaders() {
        return new ProducerRecord<>("", new byte[0]).headers();
    }
}
