package dev.holdfast.spec;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.schemas.FieldProperties;
import dev.holdfast.spec.binding.Field;
import dev.holdfast.spec.binding.RecordYaml;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A key of the guest's file that has a value, with what its schema says of it.
 *
 * @param path as {@code machine.disks.size}: the entries of a list have no number here
 * @param field for a key {@code kind}, the section whose record it chooses
 */
public record GuestKey(String path, Field field) {

    /** In the order of the file. A key that several records read occurs once for each. */
    public static List<GuestKey> all() {
        List<GuestKey> keys = new ArrayList<>();
        collect(GuestSpec.class, "", keys);
        return keys;
    }

    /** Fails if the schema does not state them. */
    public FieldProperties properties() {
        return FieldProperties.of(field.component());
    }

    /** The {@code kind} that its section must have for this key; empty if any will do. */
    public Optional<String> kind() {
        Class<?> record = field.component().getDeclaringRecord();
        return record.isMemberClass() && record.getEnclosingClass().isSealed()
                ? Optional.of(RecordYaml.kindOf(record))
                : Optional.empty();
    }

    /** What holds while the file leaves it out, as it would be written; empty for nothing. */
    public String otherwise() {
        Object value = field.otherwise() == null || !field.form().records().isEmpty()
                ? null
                : field.form().writer().apply(field.otherwise());
        return value == null || value instanceof Collection<?> || value instanceof Map<?, ?> ? "" : value.toString();
    }

    /** Whether its value can hold a password. */
    public boolean isSecret() {
        return field.form().records().isEmpty() && properties().secret() != FieldProperties.Secret.NO;
    }

    private static void collect(Class<? extends Record> type, String section, List<GuestKey> keys) {
        for (Field field : RecordYaml.fields(type)) {
            String path = field.pathIn(section);
            if (field.form().records().isEmpty()) {
                keys.add(new GuestKey(path, field));
            } else if (field.component().getType().isInterface()
                    && field.component().getType().isSealed()) {
                keys.add(new GuestKey(path + "." + RecordYaml.KIND, field));
            }
            field.form().records().forEach(inner -> collect(inner, path, keys));
        }
    }
}
