package dev.holdfast.encoding.input;

import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.util.Map;

/**
 * Refuses a record that is larger than its topic allows. Kafka measures a batch as it is compressed, and the journal
 * and the dead letters could not quote such a record. The journal keeps its beginning and the refusal, so that a replay
 * reads the same.
 */
public final class SizeGate {

    private SizeGate() {}

    /** The record as it is to be read and journalled. */
    public static Consumed pass(Consumed record) {
        int limit = TopicCatalogue.named(record.at().topic())
                .map(Topic::maxMessageBytes)
                .orElse(Integer.MAX_VALUE);
        long size = size(record);
        Consumed kept = size <= limit
                ? record
                : new Consumed(
                        record.at(),
                        record.recordedAt(),
                        Oversized.beginning(record.key()),
                        Oversized.note(Oversized.because(size, limit), record.value()),
                        Map.of());
        // A broker of this release has put the note there already.
        return Oversized.reasonIn(kept.value()).map(kept::refused).orElse(kept);
    }

    private static long size(Consumed record) {
        long size = length(record.key()) + length(record.value());
        for (Map.Entry<String, byte[]> header : record.headers().entrySet()) {
            size += header.getKey().length() + length(header.getValue());
        }
        return size;
    }

    private static long length(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
