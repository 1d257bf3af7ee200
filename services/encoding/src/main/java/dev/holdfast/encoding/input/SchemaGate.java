package dev.holdfast.encoding.input;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.encoding.Codecs;
import dev.holdfast.encoding.Decoded;
import dev.holdfast.encoding.ValueCodec;
import dev.holdfast.schemas.TopicCatalogue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Refuses a command about alerts or claims that a foreign client wrote before its schema was in force. What follows from it
 * could not be written, and the decision maker would stop. The refusal becomes part of the journal's line.
 */
public final class SchemaGate {

    private final ValueCodec commands;

    public SchemaGate(Codecs codecs) {
        this.commands = codecs.of(TopicCatalogue.OPERATOR_COMMANDS);
    }

    /** The record as it is to be read and journalled. */
    public Consumed pass(Consumed record) {
        boolean isEarly = record.at().topic().equals(commands.topic().name())
                && record.value() != null
                && commands.decode(record.value()) instanceof Decoded.Value value
                && value.body() instanceof OperatorCommand command
                && command.request() instanceof OperatorCommand.AttentionRequest
                && !commands.carriesAllOf(command);
        if (!isEarly) {
            return record;
        }
        String refusal =
                ByteBuffer.wrap(record.value()).getInt(1) + ": not in force yet; run 'holdfast schemas register'";
        Map<String, byte[]> headers = new HashMap<>(record.headers());
        headers.put(KeptHeaders.REFUSED_SCHEMA, refusal.getBytes(StandardCharsets.UTF_8));
        return record.with(headers);
    }
}
