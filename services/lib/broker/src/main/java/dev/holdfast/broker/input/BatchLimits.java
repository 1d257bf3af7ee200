package dev.holdfast.broker.input;

import dev.holdfast.encoding.input.Oversized;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.apache.kafka.common.utils.internals.Crc32C;

/**
 * What a batch may hold when it is unpacked. Kafka measures it only as it is compressed, and each reader, its own log
 * cleaner too, unpacks a whole record into the heap. Here a record beyond the limits is skipped as a stream, and an
 * {@link Oversized} note takes its place and its offset.
 *
 * @param recordBytes of one record, with its key and headers
 * @param compacted whether the topic keeps the newest record of each key: then a note must not have the key of a real
 *     record
 */
record BatchLimits(int recordBytes, boolean compacted) {

    /** A header of two bytes takes over a hundred in a reader's heap. */
    static final int MOST_HEADERS = 256;

    /** A batch may hold as much as this many of the largest records. */
    private static final int RECORDS_OF_FULL_SIZE = 16;
    /** Has the fields before the key and the beginnings of key and value, unless the key is long. */
    private static final int HEAD_BYTES = 4 * Oversized.BEGINNING;
    /** Where a batch says how long the rest of it is. */
    private static final int LENGTH_AT = 8;

    private static final int CRC_FROM = DefaultRecordBatch.CRC_OFFSET + Integer.BYTES;
    private static final byte[] OTHER_KEY = "too large: ".getBytes(StandardCharsets.US_ASCII);

    /**
     * A record as far as it was read.
     *
     * @param bytes all of it if it is within the limits, else at least its head
     * @param excess why it is not; null if it is
     */
    private record Unpacked(byte[] bytes, String excess) {}

    /**
     * The batch with notes for what is beyond the limits; empty if nothing is.
     *
     * @throws IOException or a RuntimeException if the batch does not hold what it says
     */
    Optional<ByteBuffer> shorten(DefaultRecordBatch batch) throws IOException {
        if (batch.compressionType() == CompressionType.SNAPPY) {
            SnappyBlocks.check(bytesOf(batch).position(DefaultRecordBatch.RECORD_BATCH_OVERHEAD));
        }
        return fits(batch) ? Optional.empty() : Optional.of(rewrite(batch));
    }

    private boolean fits(DefaultRecordBatch batch) throws IOException {
        try (InputStream in = batch.recordInputStream(BufferSupplier.NO_CACHING)) {
            long before = 0;
            for (int i = 0; i < batch.countOrNull(); i++) {
                int size = size(in);
                if (read(in, size, before).excess() != null) {
                    return false;
                }
                before += size;
            }
            return true;
        }
    }

    private ByteBuffer rewrite(DefaultRecordBatch batch) throws IOException {
        ByteBufferOutputStream packed = new ByteBufferOutputStream(batch.sizeInBytes());
        packed.write(bytesOf(batch).limit(DefaultRecordBatch.RECORD_BATCH_OVERHEAD));
        Compression codec = Compression.of(batch.compressionType()).build();
        try (InputStream in = batch.recordInputStream(BufferSupplier.NO_CACHING);
                DataOutputStream out =
                        new DataOutputStream(new BufferedOutputStream(codec.wrapForOutput(packed, batch.magic())))) {
            long kept = 0;
            for (int i = 0; i < batch.countOrNull(); i++) {
                int size = size(in);
                Unpacked record = read(in, size, kept);
                if (record.excess() == null) {
                    ByteUtils.writeVarint(size, out);
                    out.write(record.bytes());
                    kept += size;
                } else {
                    writeNote(record, out);
                    in.skipNBytes(size - record.bytes().length);
                }
            }
        }
        ByteBuffer result = packed.buffer().flip();
        result.putInt(LENGTH_AT, result.limit() - LENGTH_AT - Integer.BYTES);
        result.putInt(DefaultRecordBatch.CRC_OFFSET, (int) Crc32C.compute(result, CRC_FROM, result.limit() - CRC_FROM));
        return result;
    }

    private static int size(InputStream in) throws IOException {
        int size = ByteUtils.readVarint(in);
        if (size <= 0) {
            throw new InvalidRecordException("a record says that it has " + size + " bytes");
        }
        return size;
    }

    private Unpacked read(InputStream in, int size, long before) throws IOException {
        if (size > recordBytes) {
            return new Unpacked(in.readNBytes(HEAD_BYTES), Oversized.because(size, recordBytes));
        }
        byte[] bytes = in.readNBytes(size);
        long batchBytes = (long) RECORDS_OF_FULL_SIZE * recordBytes;
        if (before + size > batchBytes) {
            return new Unpacked(bytes, "its batch has over " + batchBytes + " bytes unpacked");
        }
        int headers = headers(ByteBuffer.wrap(bytes));
        return new Unpacked(bytes, headers > MOST_HEADERS ? headers + " headers, the limit is " + MOST_HEADERS : null);
    }

    /** A record is: attributes, timestamp, offset, key, value, headers. */
    private static int headers(ByteBuffer record) {
        record.get();
        ByteUtils.readVarlong(record);
        ByteUtils.readVarint(record);
        beginning(record);
        beginning(record);
        return ByteUtils.readVarint(record);
    }

    private void writeNote(Unpacked unpacked, DataOutputStream out) throws IOException {
        ByteBuffer record = ByteBuffer.wrap(unpacked.bytes());
        record.get();
        long timestampDelta = ByteUtils.readVarlong(record);
        int offsetDelta = ByteUtils.readVarint(record);
        byte[] key = beginning(record);
        byte[] value = record.remaining() > Oversized.BEGINNING ? beginning(record) : null;
        ByteBuffer noteKey = key == null ? null : ByteBuffer.wrap(key);
        if (compacted && key != null) {
            noteKey = ByteBuffer.allocate(OTHER_KEY.length + key.length)
                    .put(OTHER_KEY)
                    .put(key)
                    .flip();
        }
        ByteBuffer note = ByteBuffer.wrap(Oversized.note(unpacked.excess(), value));
        DefaultRecord.writeTo(out, offsetDelta, timestampDelta, noteKey, note, Record.EMPTY_HEADERS);
    }

    /** Reads past a key or a value, as far as it is there; null if the record has none. */
    private static byte[] beginning(ByteBuffer record) {
        int length = Math.min(ByteUtils.readVarint(record), record.remaining());
        if (length < 0) {
            return null;
        }
        byte[] bytes = new byte[Math.min(length, Oversized.BEGINNING)];
        record.get(record.position(), bytes).position(record.position() + length);
        return bytes;
    }

    private static ByteBuffer bytesOf(DefaultRecordBatch batch) {
        ByteBuffer bytes = ByteBuffer.allocate(batch.sizeInBytes());
        batch.writeTo(bytes);
        return bytes.flip();
    }
}
