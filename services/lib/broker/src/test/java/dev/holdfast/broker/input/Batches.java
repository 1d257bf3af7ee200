package dev.holdfast.broker.input;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/** Batches as an idempotent producer writes them, packed without a buffer of their unpacked size. */
final class Batches {

    static final long PRODUCER = 7;

    private Batches() {}

    static MemoryRecords of(CompressionType codec, long offset, List<SimpleRecord> records) throws IOException {
        ByteBufferOutputStream packed = new ByteBufferOutputStream(1024);
        packed.position(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
        try (DataOutputStream out = new DataOutputStream(
                Compression.of(codec).build().wrapForOutput(packed, RecordBatch.CURRENT_MAGIC_VALUE))) {
            for (int i = 0; i < records.size(); i++) {
                SimpleRecord record = records.get(i);
                DefaultRecord.writeTo(out, i, 0, record.key(), record.value(), record.headers());
            }
        }
        ByteBuffer bytes = packed.buffer().flip();
        DefaultRecordBatch.writeHeader(
                bytes,
                offset,
                records.size() - 1,
                bytes.limit(),
                RecordBatch.CURRENT_MAGIC_VALUE,
                codec,
                TimestampType.CREATE_TIME,
                1,
                1,
                PRODUCER,
                (short) 0,
                (int) offset,
                false,
                false,
                false,
                0,
                records.size());
        return MemoryRecords.readableRecords(bytes.position(0));
    }

    /** As a consumer reads them. */
    static List<Record> read(MemoryRecords records) {
        List<Record> read = new ArrayList<>();
        records.batches().forEach(batch -> {
            batch.ensureValid();
            batch.forEach(read::add);
        });
        return read;
    }
}
