package dev.holdfast.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.reason.StoredReason;
import dev.holdfast.encoding.CloudEvent;
import dev.holdfast.messaging.GatewayTopics;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Json;
import dev.holdfast.view.overview.EventPrinter;
import dev.holdfast.view.read.Occurrence;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** Makes the records of the feed: CloudEvents 1.0 in structured JSON. They hold no specification, and their texts are masked. */
record FeedEvents(String cluster) {
    /** The type of the gateway's answer to a program. */
    static final String ANSWER_TYPE = "dev.holdfast.RequestAnswered";

    private static final byte[] CONTENT_TYPE = "application/cloudevents+json; charset=UTF-8".getBytes(UTF_8);

    /** A summary may quote a whole input, and fifty of them must fit into a producer's buffer. */
    private static final int LONGEST_TEXT = 4_000;

    ProducerRecord<byte[], byte[]> of(Occurrence.Decided decided, Secrets secrets) {
        Decision decision = decided.decision();
        StoredReason reason = decision.cause().reason();
        Fields data = EventPrinter.fields(decided)
                .and("summary", text(decided.summary(), secrets))
                .and(
                        "reasonValues",
                        reason == null
                                ? List.of()
                                : reason.values().stream()
                                        .map(value -> text(value, secrets))
                                        .toList())
                .and("node", nodeOf(decision.event()));
        if (decision.event() instanceof ClusterEvent.CommandAnswered answered) {
            data.and("commandId", answered.commandId())
                    .and("accepted", answered.accepted())
                    .and("answer", text(answered.answer(), secrets));
        }
        String id = Long.toString(decision.sequence());
        return record(id, CloudEvent.typeOf(decision.event()), decided.entity(), decided.at(), data);
    }

    ProducerRecord<byte[], byte[]> of(RequestRecord received, RequestAnswer answer, Secrets secrets, Instant now) {
        Fields data = Fields.of("account", received.account())
                .and("offset", received.offset())
                .and("requestId", answer.requestId() == null ? null : text(answer.requestId(), Secrets.NONE))
                .and("result", answer.result())
                .and("answer", text(answer.text(), secrets))
                .and("field", answer.field() == null ? null : text(answer.field(), secrets))
                .and(
                        "warnings",
                        answer.warnings().stream()
                                .map(warning -> text(warning, secrets))
                                .toList())
                .and("commandId", answer.commandId())
                .and("repeated", answer.isRepeated());
        return record(received.place(), ANSWER_TYPE, received.account(), now, data);
    }

    private ProducerRecord<byte[], byte[]> record(String id, String type, String subject, Instant time, Fields data) {
        Fields event = Fields.of("specversion", "1.0")
                .and("id", id)
                .and("source", "/holdfast/" + cluster)
                .and("type", type)
                .and("subject", subject)
                .and("time", time)
                .and("datacontenttype", "application/json")
                .and("data", data);
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                GatewayTopics.FEED, 0, subject.getBytes(UTF_8), Json.line(event).getBytes(UTF_8));
        record.headers().add("content-type", CONTENT_TYPE);
        return record;
    }

    /** Masked first, because a cut could leave the beginning of a password. */
    private static String text(String text, Secrets secrets) {
        String masked = secrets.masked(text);
        return masked.codePointCount(0, masked.length()) <= LONGEST_TEXT
                ? masked
                : masked.substring(0, masked.offsetByCodePoints(0, LONGEST_TEXT)) + "...";
    }

    /** The field "node" of the event's schema; null if it has none. */
    private static @Nullable String nodeOf(Event event) {
        for (RecordComponent component : event.getClass().getRecordComponents()) {
            if (component.getName().equals("node") && component.getType() == String.class) {
                try {
                    return (String) component.getAccessor().invoke(event);
                } catch (ReflectiveOperationException impossible) {
                    throw new IllegalStateException(impossible);
                }
            }
        }
        return null;
    }
}
