package dev.holdfast.schemas;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.RecordComponent;

/**
 * What a schema's file says of a field of a guest.
 *
 * @param symbols what the field's enum says of its symbols, from the first one on; empty if it is no enum
 * @param hasDefault whether the schema gives it a default
 */
public record FieldDoc(String text, String symbols, boolean hasDefault) {

    /** That of the field that a component is bound to. */
    public static FieldDoc of(RecordComponent component) {
        JsonNode field = FieldProperties.field(component);
        String type = field.path("type").asText();
        boolean isEnum = component.getType().isEnum() && !type.isEmpty();
        return new FieldDoc(
                field.path("doc").asText(), isEnum ? symbols(FieldProperties.file(type)) : "", field.has("default"));
    }

    /** What the schema says of the record as a whole. */
    public static String ofRecord(Class<?> record) {
        return FieldProperties.file(FieldProperties.schemaOf(record))
                .path("doc")
                .asText();
    }

    private static String symbols(JsonNode schema) {
        String doc = schema.path("doc").asText();
        return doc.substring(
                Math.max(0, doc.indexOf(schema.path("symbols").path(0).asText() + ":")));
    }
}
