package dev.holdfast.broker;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** This node's copy of the log of the brokers' own quorum, as it lies on the disk while nothing runs. */
final class QuorumLogCopy {
    private static final String FOLDER = "__cluster_metadata-0";
    private static final String SEGMENT = ".log";

    private QuorumLogCopy() {
    }

    /** @return the offset after the last whole record; 0 if there is no copy */
    static long end(Path logDir) throws IOException {
        Path folder = logDir.resolve(FOLDER);
        if (!Files.isDirectory(folder)) {
            return 0;
        }
        try (Stream<Path> files = Files.list(folder)) {
            Optional<Path> newest = files.filter(file -> file.getFileName().toString().endsWith(SEGMENT))
                    .max(Comparator.comparing(Path::getFileName));
            return newest.isPresent() ? endOf(newest.get()) : 0;
        }
    }

    private static long endOf(Path segment) throws IOException {
        String name = segment.getFileName().toString();
        long end = Long.parseLong(name.substring(0, name.length() - SEGMENT.length()));
        try (FileChannel file = FileChannel.open(segment)) {
            Iterator<? extends RecordBatch> batches =
                    MemoryRecords.readableRecords(file.map(MapMode.READ_ONLY, 0, file.size())).batches().iterator();
            while (batches.hasNext()) {
                RecordBatch batch = batches.next();
                if (!batch.isValid()) {
                    return end;
                }
                end = batch.nextOffset();
            }
            return end;
        } catch (CorruptRecordException torn) {
            return end;
        }
    }
}
