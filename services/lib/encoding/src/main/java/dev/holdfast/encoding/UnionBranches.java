package dev.holdfast.encoding;

import java.util.List;
import java.util.Map;
import org.apache.avro.AvroTypeException;
import org.apache.avro.Schema;
import org.apache.avro.generic.IndexedRecord;
import org.apache.avro.util.Utf8;

/**
 * If a union lacks the branch of a record, Avro reads the record as any other branch whose fields fit. That would turn a new kind of
 * event into an old one without a word.
 */
final class UnionBranches {

    private UnionBranches() {}

    /** @throws AvroTypeException if a record in {@code value} has become one of another name in {@code older} */
    static void requireSame(Object value, Object older, Schema schema) {
        if (value instanceof IndexedRecord record && older instanceof IndexedRecord read) {
            String name = record.getSchema().getName();
            if (schema.isUnion() && !name.equals(read.getSchema().getName())) {
                throw new AvroTypeException("it has no " + name);
            }
            requireSameInFields(record, read);
        } else if (value instanceof List<?> items && older instanceof List<?> read) {
            for (int index = 0; index < items.size(); index++) {
                requireSame(
                        items.get(index),
                        read.get(index),
                        branch(schema, Schema.Type.ARRAY).getElementType());
            }
        } else if (value instanceof Map<?, ?> entries && older instanceof Map<?, ?> read) {
            entries.forEach((key, entry) -> requireSame(
                    entry,
                    entryOf(read, key.toString()),
                    branch(schema, Schema.Type.MAP).getValueType()));
        }
    }

    private static void requireSameInFields(IndexedRecord record, IndexedRecord read) {
        for (Schema.Field field : read.getSchema().getFields()) {
            Schema.Field own = record.getSchema().getField(field.name());
            if (own != null) {
                requireSame(record.get(own.pos()), read.get(field.pos()), field.schema());
            }
        }
    }

    private static Schema branch(Schema schema, Schema.Type type) {
        return schema.isUnion() ? schema.getTypes().get(schema.getIndexNamed(type.getName())) : schema;
    }

    private static Object entryOf(Map<?, ?> map, String key) {
        return map.containsKey(key) ? map.get(key) : map.get(new Utf8(key));
    }
}
