package dev.holdfast.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuorumLogCopyTest {
    @TempDir
    Path logDir;

    @Test
    void aNewDiskHasNone() throws IOException {
        assertThat(QuorumLogCopy.end(logDir)).isZero();
    }

    @Test
    void itEndsAfterTheLastWholeRecordOfTheNewestSegment() throws IOException {
        append("00000000000000000000.log", batch(0), 1.0);
        append("00000000000000000002.log", batch(2), 1.0);
        append("00000000000000000002.log", batch(4), 1.0);
        assertThat(QuorumLogCopy.end(logDir)).isEqualTo(6);
    }

    @Test
    void aRecordThatThePowerCutDoesNotCount() throws IOException {
        append("00000000000000000002.log", batch(2), 1.0);
        append("00000000000000000002.log", batch(4), 0.5);
        assertThat(QuorumLogCopy.end(logDir)).isEqualTo(4);
    }

    @Test
    void neitherDoesRoomThatWasNeverWritten() throws IOException {
        append("00000000000000000002.log", batch(2), 1.0);
        append("00000000000000000002.log", new byte[200], 1.0);
        assertThat(QuorumLogCopy.end(logDir)).isEqualTo(4);
    }

    private void append(String segment, byte[] bytes, double part) throws IOException {
        Path folder = Files.createDirectories(logDir.resolve("__cluster_metadata-0"));
        Files.write(folder.resolve(segment), Arrays.copyOf(bytes, (int) (bytes.length * part)), StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    /** Two records from that offset on. */
    private static byte[] batch(long offset) {
        ByteBuffer buffer = MemoryRecords.withRecords(
                offset, Compression.NONE, new SimpleRecord(new byte[50]), new SimpleRecord(new byte[50])).buffer();
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }
}
