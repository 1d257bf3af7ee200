package dev.holdfast.broker.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Segments as a broker of an older release left them. */
class StoredInputsTest {

    @TempDir
    Path logs;

    @Test
    void onlyWhatNoReleaseCouldJournalIsShortenedAndOffsetsStay() throws IOException {
        for (CompressionType codec :
                List.of(CompressionType.GZIP, CompressionType.SNAPPY, CompressionType.LZ4, CompressionType.ZSTD)) {
            Path segment = segment(codec, 10, 2_000_000, 100_000, 1_100_000, 10);

            StoredInputs.shorten(logs);

            List<Record> records =
                    Batches.read(MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment))));
            assertThat(records).extracting(Record::offset).containsExactly(0L, 1L, 2L, 3L, 4L);
            assertThat(records)
                    .extracting(record -> Utils.utf8(record.value()).startsWith("too large") ? -1 : record.valueSize())
                    .containsExactly(10, -1, 100_000, -1, 10);
            assertThat(segment.getParent().toFile().list()).containsExactly("00000000000000000000.log");
        }
    }

    @Test
    void aSegmentWithoutSuchRecordsKeepsItsBytesAndItsIndexEvenIfItsEndIsTorn() throws IOException {
        Path segment = segment(CompressionType.GZIP, 10, 100_000);
        Files.write(segment, new byte[100], StandardOpenOption.APPEND);
        byte[] before = Files.readAllBytes(segment);
        Files.createFile(segment.resolveSibling("00000000000000000002.log"));

        StoredInputs.shorten(logs);

        assertThat(segment).hasBinaryContent(before);
        assertThat(segment.resolveSibling("00000000000000000000.index")).exists();
    }

    private Path segment(CompressionType codec, int... sizes) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int i = 0; i < sizes.length; i++) {
            out.write(Utils.toArray(Batches.of(codec, i, List.of(new SimpleRecord(new byte[sizes[i]])))
                    .buffer()));
        }
        Path folder = Files.createDirectories(logs.resolve("operator.commands-0"));
        Files.write(folder.resolve("00000000000000000000.index"), new byte[0]);
        return Files.write(folder.resolve("00000000000000000000.log"), out.toByteArray());
    }
}
