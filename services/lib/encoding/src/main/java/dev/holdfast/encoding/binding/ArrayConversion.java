package dev.holdfast.encoding.binding;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;

/** A list or another collection, in its own order. */
record ArrayConversion(Schema schema, Conversion element) implements Conversion {

    @Override
    public Object toAvro(Object java) {
        Collection<?> elements = (Collection<?>) java;
        List<Object> converted = new ArrayList<>(elements.size());
        for (Object value : elements) {
            converted.add(at(converted.size(), () -> element.requiredToAvro(value)));
        }
        return new GenericData.Array<>(schema, converted);
    }

    @Override
    public Object fromAvro(Object avro) {
        Collection<?> elements = (Collection<?>) avro;
        List<Object> converted = new ArrayList<>(elements.size());
        for (Object value : elements) {
            converted.add(at(converted.size(), () -> element.fromAvro(value)));
        }
        return Collections.unmodifiableList(converted);
    }

    @Override
    public Object read(AvroBytes bytes) {
        List<Object> read = new ArrayList<>();
        for (int count = bytes.readBlock(); count > 0; count = bytes.readBlock()) {
            for (int i = 0; i < count; i++) {
                read.add(element.read(bytes));
            }
        }
        return Collections.unmodifiableList(read);
    }

    private static Object at(int index, java.util.function.Supplier<Object> conversion) {
        try {
            return conversion.get();
        } catch (BindingException e) {
            throw e.in("[" + index + "]");
        }
    }
}
