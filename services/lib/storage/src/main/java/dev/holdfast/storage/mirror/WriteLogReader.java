package dev.holdfast.storage.mirror;

import java.io.BufferedInputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** Replays a {@link WriteLog} onto the files of a snapshot. The log may still grow. */
public final class WriteLogReader {
    private interface Sink {
        void take(Change change) throws IOException;
    }

    private final Path folder;
    private final Change change = new Change();
    private long segment;
    private long position = WriteLog.HEADER;

    WriteLogReader(Path folder, long sequence) {
        this.folder = folder;
        this.segment = sequence;
    }

    /**
     * Applies what has not been applied yet, and returns its bytes.
     *
     * @throws Change.Damaged if anything that was durable is missing
     */
    public long replay(VolumeWriter volume) throws IOException {
        return read(volume::apply);
    }

    /** Reads to the end, and returns the blocks to which a replay would write data, by file. */
    Map<String, BitSet> blocksWithData() throws IOException {
        Map<String, BitSet> blocks = new HashMap<>();
        read(each -> {
            if (each.kind() == Change.Kind.WRITE) {
                each.noteIn(blocks);
            }
        });
        return blocks;
    }

    private long read(Sink sink) throws IOException {
        long bytes = 0;
        long before;
        do {
            before = segment;
            bytes += readSegment(sink);
        } while (segment > before);
        return bytes;
    }

    private long readSegment(Sink sink) throws IOException {
        Path file = folder.resolve(Long.toString(segment));
        if (file.toFile().length() < WriteLog.HEADER) {
            throw new Change.Damaged(file + " is missing");
        }
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 16))) {
            long durable = in.readLong();
            boolean hasHeader = in.readLong() == ~durable;
            long from = position;
            in.skipNBytes(position - WriteLog.HEADER);
            while (hasHeader && next(in)) {
                if (change.kind() == Change.Kind.CUT) {
                    long bytes = position - from;
                    segment = change.offset();
                    position = WriteLog.HEADER;
                    return bytes;
                }
                sink.take(change);
                position += change.size();
            }
            if (!hasHeader || position < durable) {
                throw new Change.Damaged(file + " is damaged at byte " + position);
            }
            return position - from;
        }
    }

    private boolean next(DataInput in) throws IOException {
        try {
            change.read(in);
            return true;
        } catch (EOFException | Change.Damaged end) {
            return false;
        }
    }
}
