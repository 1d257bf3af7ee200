package dev.holdfast.spec;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.spec.binding.Field;
import dev.holdfast.spec.binding.RecordYaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** The JSON Schema of the guest's file, from the fields that its reader asks for. The reader has the last word on values. */
@NullMarked
final class GuestFileSchema {
    private static final List<String> SCALAR = List.of("string", "number", "boolean");

    private GuestFileSchema() {}

    static String json() {
        Map<String, Object> properties = properties(List.of(GuestSpec.class));
        properties.put(GuestSpecFile.CLOUD_INIT, cloudInit());
        Map<String, Object> schema = object(properties, List.of("name", "port", "probe"));
        schema.put("$schema", "http://json-schema.org/draft-07/schema#");
        schema.put("$comment", "Generated from schemas/src/main/avro by schemas/freeze. Do not edit.");
        schema.put("title", "A guest of Holdfast");
        return new ObjectMapper().valueToTree(schema).toPrettyString() + "\n";
    }

    private static Map<String, Object> cloudInit() {
        Map<String, Object> section = object(
                new TreeMap<>(Map.of(
                        "image", path("Cloud image that is copied into the first disk."),
                        "userData", path("File with the user-data of cloud-init."),
                        "networkConfig", path("File with the network-config of cloud-init. Left out: DHCP."))),
                List.of("image", "userData"));
        section.put(
                "description",
                "For 'holdfast apply': what a new VM starts from. Paths count from the folder of this file.");
        return section;
    }

    private static Map<String, Object> path(String description) {
        return new TreeMap<>(Map.of("type", "string", "description", description));
    }

    private static Map<String, Object> object(Map<String, Object> properties, List<String> required) {
        Map<String, Object> object =
                new TreeMap<>(Map.of("type", "object", "additionalProperties", false, "properties", properties));
        if (!required.isEmpty()) {
            object.put("required", required);
        }
        return object;
    }

    /** Of all kinds of a section together. */
    private static Map<String, Object> properties(List<Class<? extends Record>> records) {
        Map<String, Object> properties = new LinkedHashMap<>();
        for (Field field : records.stream()
                .flatMap(record -> RecordYaml.fields(record).stream())
                .toList()) {
            if (field.key().isEmpty()) {
                properties(field.form().records()).forEach(properties::putIfAbsent);
            } else {
                Map<String, Object> property =
                        field.form().records().isEmpty() ? value(field.form().name()) : section(field);
                property.put("description", KeyMeaning.of(field));
                properties.putIfAbsent(field.key(), property);
            }
        }
        return properties;
    }

    private static Map<String, Object> section(Field field) {
        List<Class<? extends Record>> kinds = field.form().records();
        Map<String, Object> properties = properties(kinds);
        if (kinds.size() > 1) {
            properties.put(
                    RecordYaml.KIND,
                    Map.of("enum", kinds.stream().map(RecordYaml::kindOf).toList()));
        }
        Map<String, Object> object = object(properties, kinds.size() > 1 ? List.of(RecordYaml.KIND) : List.of());
        return field.form().name().startsWith("list")
                ? new TreeMap<>(Map.of("type", "array", "items", object))
                : object;
    }

    /** YAML takes 123 for a number, and the reader takes it as text where it wants text. */
    private static Map<String, Object> value(String form) {
        return new TreeMap<>(
                switch (form) {
                    case "text" -> Map.of("type", SCALAR);
                    case "number" -> Map.of("type", List.of("number", "string"), "pattern", "^-?[0-9.]+$");
                    case "true, false" -> Map.of("type", "boolean");
                    case "list" -> Map.of("type", "array", "items", Map.of("type", SCALAR));
                    case "mapping" -> Map.of("type", "object", "additionalProperties", Map.of("type", SCALAR));
                    case "size" -> Map.of("type", "string", "pattern", "^[0-9]+ ?[A-Za-z]+$");
                    case "duration" -> Map.of("type", "string", "pattern", "^[0-9]+ ?(ms|s|m|h|d|w)$");
                    case "duration, none" ->
                        Map.of("type", "string", "pattern", "^([0-9]+ ?(ms|s|m|h|d|w)|none|never)$");
                    default -> Map.of("enum", List.of(form.split(", ")));
                });
    }
}
