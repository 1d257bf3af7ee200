package dev.holdfast.spec;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.schemas.FieldProperties;
import dev.holdfast.spec.binding.Field;
import dev.holdfast.spec.binding.RecordYaml;
import java.util.ArrayList;
import java.util.List;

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
