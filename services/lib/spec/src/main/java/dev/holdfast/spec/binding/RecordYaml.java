package dev.holdfast.spec.binding;

import dev.holdfast.core.builder.RecordBuilder;
import dev.holdfast.spec.yaml.YamlSection;
import java.lang.reflect.RecordComponent;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Reads and writes a record of the specification, component by component. */
public final class RecordYaml {

    /** The key that says which record of a sealed interface a section is. */
    public static final String KIND = "kind";

    private static final Map<Class<?>, List<Field>> FIELDS = new ConcurrentHashMap<>();

    private RecordYaml() {}

    /** The fields of a record, in the order of the file. */
    public static List<Field> fields(Class<? extends Record> type) {
        return FIELDS.computeIfAbsent(type, _ -> {
            RecordBuilder<?> defaults = builder(type);
            return defaults.components().stream()
                    .sorted(Comparator.comparingInt(WrittenOrder::placeOf))
                    .map(component -> field(component, defaults.get(component.getName())))
                    .toList();
        });
    }

    /** The record that a whole section describes; null if it is refused. */
    public static <R extends Record> R read(Class<R> type, YamlSection section) {
        R record = readFields(type, section);
        section.end();
        if (record == null) {
            section.markRefused("");
        }
        return record;
    }

    /** The fields as they are written, in maps that may be changed. */
    public static Map<String, Object> write(Record record) {
        Map<String, Object> written = new LinkedHashMap<>();
        if (Stream.of(record.getClass().getInterfaces()).anyMatch(Class::isSealed)) {
            written.put(KIND, kindOf(record.getClass()));
        }
        RecordBuilder<?> values = RecordBuilder.from(record);
        for (Field field : fields(record.getClass())) {
            Object value = values.get(field.name());
            boolean isWritten = field.isAlwaysWritten() || !Objects.equals(value, field.otherwise());
            Object text = isWritten ? field.form().writer().apply(value) : null;
            if (field.key().isEmpty() && text instanceof Map<?, ?> inline) {
                inline.forEach((key, each) -> written.put((String) key, each));
            } else if (text != null) {
                written.putIfAbsent(field.key(), text);
            }
        }
        Adapters.completeWritten(record, written);
        return written;
    }

    /** What {@link #KIND} is for that record. */
    public static String kindOf(Class<?> record) {
        return YamlSection.word(record.getSimpleName());
    }

    /** A builder with the record's defaults. */
    public static RecordBuilder<?> builder(Class<? extends Record> type) {
        try {
            return (RecordBuilder<?>) type.getMethod("builder").invoke(null);
        } catch (ReflectiveOperationException missing) {
            throw new IllegalStateException(type.getName() + " needs a public static builder()", missing);
        }
    }

    /** The record of a sealed interface that the section names; null if it is refused. */
    static Record readKind(Class<?> sealed, YamlSection section) {
        String kind = section.text(KIND, null);
        List<Class<? extends Record>> records = kindsOf(sealed);
        List<String> kinds = records.stream().map(RecordYaml::kindOf).toList();
        if (kind != null && kinds.contains(YamlSection.word(kind))) {
            return read(records.get(kinds.indexOf(YamlSection.word(kind))), section);
        }
        // Without a kind nobody can say which fields are too many.
        section.refuse(
                KIND,
                kind,
                "must be " + String.join(", ", kinds.subList(0, kinds.size() - 1)) + " or " + kinds.getLast());
        section.markRefused("");
        return null;
    }

    static List<Class<? extends Record>> kindsOf(Class<?> type) {
        return (type.isSealed() ? Stream.of(type.getPermittedSubclasses()) : Stream.of(type))
                .<Class<? extends Record>>map(kind -> kind.asSubclass(Record.class))
                .toList();
    }

    /** The record from those fields of a section that are its own; null if they are absent or refused. */
    static <R extends Record> R readFields(Class<R> type, YamlSection section) {
        RecordBuilder<?> values = builder(type);
        for (Field field : fields(type)) {
            values.set(field.name(), field.form().reader().read(section, field.key(), field.otherwise()));
        }
        return Adapters.completeRead(type, section, values)
                ? section.checked(() -> type.cast(values.build())).orElse(null)
                : null;
    }

    private static Field field(RecordComponent component, Object otherwise) {
        String name = component.getDeclaringRecord().getSimpleName() + "." + component.getName();
        String key = Adapters.KEYS.getOrDefault(name, component.getName().replaceFirst("Bytes$", ""));
        Form form =
                key.isEmpty() ? Form.inline(component.getType().asSubclass(Record.class)) : Adapters.FORMS.get(name);
        return new Field(
                component,
                key,
                form == null ? Form.of(component, otherwise) : form,
                otherwise,
                WrittenOrder.isAlwaysWritten(component));
    }
}
