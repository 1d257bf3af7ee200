package dev.holdfast.spec.binding;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.spec.yaml.YamlSection;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a value stands in the file.
 *
 * @param name what the reference calls it
 * @param writer gives what is written for a value; null for nothing
 * @param records the records that the value can be, or is a list of
 */
public record Form(String name, Reader reader, UnaryOperator<Object> writer, List<Class<? extends Record>> records) {

    /** Reads one field. What is wrong with it goes to the section's problems. */
    public interface Reader {
        /** The value; {@code otherwise} if it is missing or wrong. */
        Object read(YamlSection section, String key, Object otherwise);
    }

    static final Form TEXT = plain("text", (section, key, otherwise) -> section.text(key, (String) otherwise));
    static final Form DURATION = new Form(
            "duration",
            (section, key, otherwise) -> section.duration(key, (Duration) otherwise),
            value -> value == null ? null : DurationText.of((Duration) value).replace(" ", ""),
            List.of());

    private static final Form SIZE = new Form(
            "size",
            (section, key, otherwise) -> section.size(key) instanceof Long size ? size : otherwise,
            value -> value == null ? null : ByteSizeText.of((Long) value),
            List.of());
    private static final Form NUMBER = plain("number", given((section, key, _) -> section.number(key, 0)));
    private static final Form FLAG = plain("true, false", given((section, key, _) -> section.flag(key, false)));

    /** By the names of Java types. */
    private static final Map<String, Form> BY_TYPE = Map.of(
            "java.lang.String", TEXT,
            "int", NUMBER,
            "java.lang.Integer", NUMBER,
            "boolean", FLAG,
            "java.lang.Boolean", FLAG,
            "java.util.List<java.lang.String>", plain("list", given((section, key, _) -> section.texts(key))),
            "java.util.Map<java.lang.String, java.lang.String>", mapping((section, key, _) -> section.text(key, "")),
            "java.util.Map<java.lang.String, java.lang.Integer>", mapping((section, key, _) -> section.number(key, 0)));

    /** The form that follows from a component's type. A number of bytes has a name that ends in Bytes. */
    static Form of(RecordComponent component, Object otherwise) {
        Class<?> type = component.getType();
        Type generic = component.getGenericType();
        if (component.getName().endsWith("Bytes")) {
            return SIZE;
        } else if (type == Duration.class) {
            return otherwise == null ? DURATION.orNone(null, "none") : DURATION;
        } else if (type.isEnum()) {
            return choice(type);
        } else if (type.isRecord() || type.isSealed()) {
            return section(type);
        } else if (type == List.class
                && ((ParameterizedType) generic).getActualTypeArguments()[0] instanceof Class<?> entry
                && entry.isRecord()) {
            return sections(entry.asSubclass(Record.class));
        }
        return Objects.requireNonNull(
                BY_TYPE.get(generic.getTypeName()), () -> component + " has no form in YAML: add one to Form");
    }

    /** For a record whose fields stand among those of the record around it. */
    static Form inline(Class<? extends Record> type) {
        return new Form(
                "section",
                (section, _, otherwise) -> RecordYaml.readFields(type, section) instanceof Record it ? it : otherwise,
                Form::fields,
                List.of(type));
    }

    /** The same, read in another way. */
    Form readBy(Reader other) {
        return new Form(name, other, writer, records);
    }

    /** The same, with words that stand for that value. The first is written. */
    Form orNone(Object none, String... words) {
        return new Form(
                name + ", " + words[0],
                (section, key, otherwise) -> Stream.of(words).anyMatch(section.text(key, "")::equalsIgnoreCase)
                        ? none
                        : reader.read(section, key, otherwise),
                value -> Objects.equals(value, none) ? words[0] : writer.apply(value),
                records);
    }

    private static Form plain(String name, Reader reader) {
        return new Form(name, reader, value -> value, List.of());
    }

    /** A value that is wrong has been refused: its default stands in. */
    private static Reader given(Reader reader) {
        return (section, key, otherwise) -> {
            Object value = reader.read(section, key, otherwise);
            return section.lacks(key) || section.isRefused(key) ? otherwise : value;
        };
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Form choice(Class<?> type) {
        return new Form(
                Stream.of(type.getEnumConstants())
                        .map(constant -> YamlSection.word(((Enum<?>) constant).name()))
                        .collect(Collectors.joining(", ")),
                (section, key, otherwise) -> section.choice(key, (Class) type, (Enum) otherwise),
                value -> value == null ? null : YamlSection.word(((Enum<?>) value).name()),
                List.of());
    }

    private static Form mapping(Reader entry) {
        Reader reader = (section, key, _) -> {
            Map<String, Object> values = new LinkedHashMap<>();
            section.section(key)
                    .ifPresent(in -> in.names().forEach(name -> values.put(name, entry.read(in, name, null))));
            return values;
        };
        return new Form("mapping", given(reader), value -> new LinkedHashMap<>((Map<?, ?>) value), List.of());
    }

    private static Form section(Class<?> type) {
        Reader reader = (section, key, otherwise) -> section.section(key)
                .<Object>map(inner -> type.isSealed()
                        ? RecordYaml.readKind(type, inner)
                        : RecordYaml.read(type.asSubclass(Record.class), inner))
                .orElse(otherwise);
        return new Form("section", reader, Form::fields, RecordYaml.kindsOf(type));
    }

    private static Form sections(Class<? extends Record> type) {
        Reader reader = (section, key, _) -> {
            List<Record> entries = new ArrayList<>();
            section.sections(key).forEach(entry -> entries.add(RecordYaml.read(type, entry)));
            if (entries.removeIf(Objects::isNull)) {
                section.markRefused(key);
            }
            return entries;
        };
        return new Form(
                "list of sections",
                reader,
                value -> ((List<?>) value).stream().map(Form::fields).toList(),
                List.of(type));
    }

    private static Object fields(Object value) {
        return value == null ? null : RecordYaml.write((Record) value);
    }
}
