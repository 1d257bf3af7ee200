package dev.holdfast.broker.input;

import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shortens records that a broker without {@link InputFilter} has stored, and that would end every node that reads them.
 * Offsets and epochs stay, and each broker comes to the same by itself. It runs before Kafka opens the logs.
 */
public final class StoredInputs {

    private static final Logger LOG = LoggerFactory.getLogger(StoredInputs.class);
    /** Of each topic. A cluster whose nodes end at a record writes little after it. */
    private static final long NEWEST_BYTES = 32L << 20;
    /** No release could journal a larger record. A smaller one may have been accepted, and stays as it is. */
    private static final int RECORD_BYTES = TopicCatalogue.AUDIT_JOURNAL.maxMessageBytes();

    private static final String SEGMENT = ".log";

    private StoredInputs() {}

    /** A batch of that length at that position of a segment, and what takes its place. */
    private record Change(int position, int length, ByteBuffer shorter) {}

    /** Safe to repeat, also after a loss of power in the middle. */
    public static void shorten(Path logs) throws IOException {
        for (Topic topic : TopicCatalogue.INPUTS) {
            long seen = 0;
            for (Path segment : newestFirst(logs.resolve(topic.name() + "-0"))) {
                if (seen < NEWEST_BYTES) {
                    seen += Files.size(segment);
                    shorten(segment, new BatchLimits(RECORD_BYTES, topic.isCompacted()));
                }
            }
        }
    }

    private static void shorten(Path segment, BatchLimits limits) throws IOException {
        try (Arena arena = Arena.ofConfined();
                FileChannel file = FileChannel.open(segment)) {
            ByteBuffer stored = file.map(FileChannel.MapMode.READ_ONLY, 0, file.size(), arena)
                    .asByteBuffer();
            List<Change> changes = changes(stored, limits);
            if (!changes.isEmpty()) {
                replace(segment, stored, changes);
                LOG.warn(
                        "{}: {} batches held records that are too large to read; they were shortened",
                        segment,
                        changes.size());
            }
        }
    }

    private static List<Path> newestFirst(Path partition) throws IOException {
        if (!Files.isDirectory(partition)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(partition)) {
            return files.filter(file -> file.toString().endsWith(SEGMENT))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }

    private static List<Change> changes(ByteBuffer stored, BatchLimits limits) {
        List<Change> changes = new ArrayList<>();
        int position = 0;
        try {
            for (MutableRecordBatch batch :
                    MemoryRecords.readableRecords(stored.duplicate()).batches()) {
                int at = position;
                int length = batch.sizeInBytes();
                if (batch.isCompressed()) {
                    shorter(stored.slice(at, length), limits)
                            .ifPresent(shorter -> changes.add(new Change(at, length, shorter)));
                }
                position += length;
            }
        } catch (CorruptRecordException torn) {
            LOG.debug("the rest of the segment is left to Kafka's recovery: {}", torn.toString());
        }
        return changes;
    }

    private static Optional<ByteBuffer> shorter(ByteBuffer stored, BatchLimits limits) {
        // Native codecs cannot read the mapping.
        ByteBuffer copy = ByteBuffer.allocate(stored.remaining()).put(stored).flip();
        try {
            return MemoryRecords.readableRecords(copy).firstBatch() instanceof DefaultRecordBatch batch
                            && batch.isValid()
                    ? limits.shorten(batch)
                    : Optional.empty();
        } catch (IOException | RuntimeException | LinkageError unreadable) {
            LOG.warn("a stored batch cannot be unpacked and stays as it is: {}", unreadable.toString());
            return Optional.empty();
        }
    }

    /**
     * Kafka deletes a file of that ending that was left behind, and builds missing indexes anew ({@code LogLoader}).
     */
    private static void replace(Path segment, ByteBuffer stored, List<Change> changes) throws IOException {
        Path next = Path.of(segment + ".cleaned");
        Files.deleteIfExists(next);
        try (FileChannel out = FileChannel.open(next, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            int from = 0;
            for (Change change : changes) {
                Utils.writeFully(out, stored.slice(from, change.position() - from));
                Utils.writeFully(out, change.shorter());
                from = change.position() + change.length();
            }
            Utils.writeFully(out, stored.slice(from, stored.limit() - from));
            out.force(true);
        }
        String name = segment.getFileName().toString();
        for (String index : List.of(".index", ".timeindex")) {
            Files.deleteIfExists(segment.resolveSibling(name.replace(SEGMENT, index)));
        }
        Utils.flushDir(segment.getParent());
        Files.move(next, segment, StandardCopyOption.ATOMIC_MOVE);
        Utils.flushDir(segment.getParent());
    }
}
