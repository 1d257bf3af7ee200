package dev.holdfast.qemu.monitor;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** One line that QEMU or its agent wrote: a JSON object. A line that is no JSON has no values. */
public final class QemuMessage {

    /** QEMU's longest answers, such as its list of processors, have a tenth of that. */
    private static final ObjectMapper JSON = limitedTo(64, 200_000);
    /** What an agent sends is up to its machine. That is enough for the addresses of 300 network interfaces. */
    private static final ObjectMapper AGENT_JSON = limitedTo(16, 20_000);

    private final String line;
    private final JsonNode tree;

    public QemuMessage(String line) {
        this(line, parsed(line));
    }

    private QemuMessage(String line, JsonNode tree) {
        this.line = line;
        this.tree = tree;
    }

    /** @throws IOException if the line is no JSON, or too large a one */
    static QemuMessage ofAgent(String line) throws IOException {
        try {
            return new QemuMessage(line, AGENT_JSON.readTree(line));
        } catch (JsonProcessingException broken) {
            throw new IOException("the guest agent's answer cannot be read: " + broken.getOriginalMessage(), broken);
        }
    }

    private static ObjectMapper limitedTo(int depth, int tokens) {
        return new ObjectMapper(JsonFactory.builder()
                .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(depth).maxTokenCount(tokens).build())
                .build());
    }

    public String line() {
        return line;
    }

    /** What happened, {@code SHUTDOWN}; empty if this is an answer. */
    public Optional<String> event() {
        return text("event");
    }

    /** Why a command failed; empty if it did not. A job that failed has a text of that name, not an object. */
    public Optional<String> error() {
        return tree.path("error").isObject() ? Optional.of(text("desc").orElse(line)) : Optional.empty();
    }

    /** The first text of that name, wherever it stands. */
    public Optional<String> text(String name) {
        return tree.findValues(name).stream().filter(JsonNode::isTextual).map(JsonNode::asText).findFirst();
    }

    /** The first number of that name, wherever it stands. */
    public OptionalLong number(String name) {
        return numbers(name).findFirst();
    }

    public LongStream numbers(String name) {
        return tree.findValues(name).stream().filter(JsonNode::isIntegralNumber).mapToLong(JsonNode::asLong);
    }

    /** The objects in it that have no objects in them: the members of most lists. */
    public List<QemuMessage> innermost() {
        return innermost(tree).map(each -> new QemuMessage(each.toString(), each)).toList();
    }

    /** The items of an answer that is a list. */
    public List<QemuMessage> items() {
        return tree.path("return").valueStream().map(each -> new QemuMessage(each.toString(), each)).toList();
    }

    /** The text at that JSON pointer. */
    public Optional<String> textAt(String pointer) {
        return Optional.ofNullable(tree.at(pointer).textValue());
    }

    /** The text, number or truth value at that JSON pointer, as text; empty text if there is none. */
    public String valueAt(String pointer) {
        return tree.at(pointer).asText();
    }

    /** Whether there is an empty list at that JSON pointer. */
    public boolean hasEmptyListAt(String pointer) {
        return tree.at(pointer).isArray() && tree.at(pointer).isEmpty();
    }

    /** The names that are true in the object at that JSON pointer. */
    public List<String> trueAt(String pointer) {
        return tree.at(pointer).propertyStream().filter(each -> each.getValue().booleanValue()).map(Map.Entry::getKey).sorted().toList();
    }

    private static Stream<JsonNode> innermost(JsonNode node) {
        List<JsonNode> inside = node.valueStream().flatMap(QemuMessage::innermost).toList();
        return inside.isEmpty() && node.isObject() ? Stream.of(node) : inside.stream();
    }

    private static JsonNode parsed(String line) {
        try {
            return JSON.readTree(line);
        } catch (JsonProcessingException broken) {
            return MissingNode.getInstance();
        }
    }
}
