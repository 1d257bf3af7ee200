package dev.holdfast.encoding.input;

import dev.holdfast.core.event.JournalEntry.JournalInput;
import dev.holdfast.core.message.Position;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * A record as it stands on an input topic.
 *
 * @param recordedAt its writer's wall clock, for people; it decides nothing; the epoch if it does not say
 * @param key null if it has none
 * @param value null if it has none
 * @param headers those that the journal keeps, by name
 */
public record Consumed(
        Position at, Instant recordedAt, byte[] key, byte[] value, Map<String, byte[]> headers) {
    /** The record that a line of the journal keeps. */
    public static Consumed of(JournalInput entry) {
        return new Consumed(entry.at(), entry.recordedAt(), entry.key(), entry.value(), entry.headers());
    }

    /** The same record, which everybody who reads it in the journal takes as refused for that reason. */
    public Consumed refused(String reason) {
        return with(KeptHeaders.REFUSED_RECORD, reason);
    }

    /** The same record with that header too. */
    Consumed with(String header, String text) {
        Map<String, byte[]> more = new HashMap<>(headers);
        more.put(header, text.getBytes(StandardCharsets.UTF_8));
        return with(more);
    }

    /** The same record with other headers. */
    Consumed with(Map<String, byte[]> others) {
        return new Consumed(at, recordedAt, key, value, others);
    }
}
