package dev.holdfast.spec;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.schemas.SchemaCatalogue;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.spec.binding.Field;
import dev.holdfast.spec.binding.RecordYaml;
import dev.holdfast.spec.yaml.YamlSection;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.avro.Schema;

/** The reference of the guest's file, from the schemas and the records' defaults. */
final class GuestFileReference {

    private static final String HEAD = """
            <!-- Generated from schemas/src/main/avro by schemas/freeze. Do not edit. -->
            # The guest file

            A YAML file describes a [guest](guests.md). [guest.yaml](../infra/examples/guest.yaml) and
            [vm.yaml](../infra/examples/vm.yaml) are examples, and `guest add FILE --check` checks yours.
            [guest.schema.json](../infra/examples/guest.schema.json) gives [editors](apply.md#help-in-your-editor) the same keys.

            - A duration is a whole number and a unit: `500ms`, `5s`, `10m`, `24h`. In `backup` it may also be `14d` or `8w`.
            - A size is a whole number and a unit: `512MiB`, `20GiB`.
            - The placeholders are `${guest}`, `${node}`, `${epoch}`, `${volume}`, `${address}`, `${port}`, `${java}` and
              `${holdfast.lib}`. `$${` is a literal `${`.
            - `machine.disks` and `machine.network` are lists. `guest set` counts their entries from 0: `machine.disks.0.size`.
            - Commands give a new VM without `user` [a number of its own](machines.md#its-user-on-the-host), and keep it from then on.
            - *Takes effect* says when a [change](guests.md#change-a-running-guest) counts for a guest that runs.
            """;
    private static final String COLUMNS = "| key | type | default | takes effect | meaning |\n|---|---|---|---|---|\n";
    private static final Map<String, Schema> RECORDS = new HashMap<>();

    static {
        index(SchemaCatalogue.load().current(TopicCatalogue.GUEST_SPECS));
    }

    private GuestFileReference() {}

    static String page() {
        StringBuilder page = new StringBuilder(HEAD);
        grouped(GuestKey.all(), true).forEach((section, keys) -> {
            page.append(
                    section.isEmpty() ? "\n## The guest\n\n" : "\n## " + section + "\n\n" + intro(section) + "\n\n");
            page.append(COLUMNS);
            grouped(keys, false).values().forEach(same -> page.append(row(same)));
        });
        return page.toString();
    }

    /** The field of the schema that the component is bound to. */
    static Schema.Field inSchema(Field field) {
        Schema record = schemaOf(field.component().getDeclaringRecord());
        return record.getField(field.name()) instanceof Schema.Field found
                ? found
                : record.getField(field.name() + "Ms");
    }

    private static Schema schemaOf(Class<?> record) {
        return RECORDS.get(
                (record.isMemberClass() ? record.getEnclosingClass().getSimpleName() : "") + record.getSimpleName());
    }

    private static void index(Schema schema) {
        switch (schema.getType()) {
            case UNION -> schema.getTypes().forEach(GuestFileReference::index);
            case ARRAY -> index(schema.getElementType());
            case RECORD -> schema.getFields().forEach(field -> index(field.schema()));
            default -> {}
        }
        RECORDS.put(schema.getName(), schema);
    }

    private static Map<String, List<GuestKey>> grouped(List<GuestKey> keys, boolean bySection) {
        return keys.stream()
                .collect(Collectors.groupingBy(
                        key -> bySection ? key.path().replaceFirst("\\..*|^[^.]*$", "") : key.path(),
                        LinkedHashMap::new,
                        Collectors.toList()));
    }

    private static String intro(String section) {
        return RecordYaml.fields(GuestSpec.class).stream()
                .filter(field -> field.key().equals(section))
                .map(KeyMeaning::of)
                .findFirst()
                .orElseThrow();
    }

    private static String row(List<GuestKey> same) {
        GuestKey key = same.getFirst();
        Field field = key.field();
        List<Class<? extends Record>> kinds = field.form().records();
        String type = kinds.isEmpty()
                ? field.form().name()
                : kinds.stream().map(RecordYaml::kindOf).collect(Collectors.joining(", "));
        String effect = YamlSection.word(key.properties().takesEffect().name()).replace('_', ' ');
        return "| `%s` | %s | %s | %s | %s |\n"
                .formatted(key.path(), type, otherwise(field), effect, KeyMeaning.of(same));
    }

    /** A default that the record refuses, as 0 for a port, is none. */
    private static String otherwise(Field field) {
        Object value = field.otherwise();
        boolean isNone = value == null || value instanceof Number number && number.longValue() == 0;
        if (isNone && !inSchema(field).hasDefaultValue()) {
            return "";
        }
        Object written = value == null && field.form().name().endsWith("none") ? "none" : value;
        written = value == null ? written : field.form().writer().apply(value);
        return written == null
                ? ""
                : "`" + (value instanceof Duration time && time.toDays() > 1 ? KeyMeaning.text(time) : written) + "`";
    }
}
