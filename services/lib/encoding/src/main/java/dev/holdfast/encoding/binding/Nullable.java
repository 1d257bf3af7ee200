package dev.holdfast.encoding.binding;

/**
 * A value that may be missing: null in Java and in Avro.
 *
 * @param present without null; one of several records if the union has more than one other branch
 * @param nullAt which branch of the union is null
 */
record Nullable(Conversion present, int nullAt) implements Conversion {

    @Override
    public Object toAvro(Object java) {
        return java == null ? null : present.toAvro(java);
    }

    @Override
    public Object read(AvroBytes bytes) {
        if (present instanceof UnionConversion union) {
            int index = bytes.readIndex(union.branches() + 1);
            return index == nullAt ? null : union.read(bytes, index > nullAt ? index - 1 : index);
        }
        return bytes.readIndex(2) == nullAt ? null : present.read(bytes);
    }

    @Override
    public Object fromAvro(Object avro) {
        return avro == null ? null : present.fromAvro(avro);
    }
}
