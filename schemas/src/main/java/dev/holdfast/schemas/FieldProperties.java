package dev.holdfast.schemas;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The two properties of ours that each field of a guest has in its schema's file. They are no part of the published
 * schemas, so a change of one needs no new version.
 *
 * @param takesEffect when a change counts for a guest that runs
 * @param secret what is masked where the value is shown
 */
public record FieldProperties(TakesEffect takesEffect, Secret secret) {

    /** When a change counts. */
    public enum TakesEffect {
        /** The cluster decides by it, or the node follows it on the log. */
        NOW,
        /** The node knows it from the order that started the guest. */
        NEXT_START,
        /** A change is refused. */
        NEVER
    }

    /** What is masked. */
    public enum Secret {
        NO,
        /** The passwords that are recognised in it. */
        PARTLY,
        /** The whole value. */
        YES
    }

    static final List<String> NAMES = List.of("takesEffect", "secret");

    private static final Map<String, JsonNode> FILES = new ConcurrentHashMap<>();
    private static final Map<Class<?>, Map<String, FieldProperties>> KNOWN = new ConcurrentHashMap<>();

    /** Those of the field that a component is bound to; fails if the schema does not state them. */
    public static FieldProperties of(RecordComponent component) {
        return KNOWN.computeIfAbsent(component.getDeclaringRecord(), _ -> new ConcurrentHashMap<>())
                .computeIfAbsent(component.getName(), _ -> read(component));
    }

    private static FieldProperties read(RecordComponent component) {
        JsonNode field = field(component);
        return new FieldProperties(
                value(field, "takesEffect", TakesEffect.values(), where(component)),
                value(field, "secret", Secret.values(), where(component)));
    }

    /** The field that a component is bound to. */
    static JsonNode field(RecordComponent component) {
        for (JsonNode field : file(schemaOf(component.getDeclaringRecord())).path("fields")) {
            if (List.of(component.getName(), component.getName() + "Ms")
                    .contains(field.path("name").asText())) {
                return field;
            }
        }
        throw new IllegalStateException(where(component) + " is missing");
    }

    static JsonNode file(String schema) {
        return FILES.computeIfAbsent(schema, SchemaFiles::read);
    }

    static String schemaOf(Class<?> record) {
        return (record.isMemberClass() ? record.getEnclosingClass().getSimpleName() : "") + record.getSimpleName();
    }

    private static String where(RecordComponent component) {
        return "field " + component.getName() + " of " + schemaOf(component.getDeclaringRecord()) + ".avsc";
    }

    private static <E extends Enum<E>> E value(JsonNode field, String property, E[] values, String where) {
        return Arrays.stream(values)
                .filter(value -> value.name().equals(field.path(property).asText()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        where + " needs the property \"" + property + "\", one of " + Arrays.toString(values)));
    }
}
