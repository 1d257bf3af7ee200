package dev.holdfast.view.output;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Values as one line of JSON: maps in their order, collections, text, numbers, truth values and null. Durations are
 * whole milliseconds and instants are ISO 8601 text.
 */
public final class Json {

    private static final JsonFactory FACTORY = new JsonFactory();
    /** JSON allows DEL and the C1 controls as they are, and terminals obey them. */
    private static final Pattern UNESCAPED = Pattern.compile("\\p{Cc}");

    private Json() {}

    /**
     * The value as JSON without line breaks.
     *
     * @throws IllegalArgumentException if it holds anything else
     */
    public static String line(Object value) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            write(json, value);
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to memory failed", impossible);
        }
        return UNESCAPED.matcher(text.toString()).replaceAll(found -> "\\\\u%04X".formatted((int) found.group().charAt(0)));
    }

    private static void write(JsonGenerator json, Object value) throws IOException {
        switch (value) {
            case null -> json.writeNull();
            case String text -> json.writeString(text);
            case Boolean truth -> json.writeBoolean(truth);
            case Integer number -> json.writeNumber(number);
            case Long number -> json.writeNumber(number);
            case Double number -> json.writeNumber(number);
            case Duration duration -> json.writeNumber(duration.toMillis());
            case Instant instant -> json.writeString(instant.toString());
            case Enum<?> name -> json.writeString(name.name().toLowerCase(Locale.ROOT));
            case Fields fields -> writeObject(json, fields.map());
            case Map<?, ?> fields -> writeObject(json, fields);
            case Iterable<?> items -> writeArray(json, items);
            default -> throw new IllegalArgumentException("no JSON form for " + value.getClass().getName());
        }
    }

    private static void writeObject(JsonGenerator json, Map<?, ?> fields) throws IOException {
        json.writeStartObject();
        for (Map.Entry<?, ?> field : fields.entrySet()) {
            json.writeFieldName(String.valueOf(field.getKey()));
            write(json, field.getValue());
        }
        json.writeEndObject();
    }

    private static void writeArray(JsonGenerator json, Iterable<?> items) throws IOException {
        json.writeStartArray();
        for (Object item : items) {
            write(json, item);
        }
        json.writeEndArray();
    }
}
