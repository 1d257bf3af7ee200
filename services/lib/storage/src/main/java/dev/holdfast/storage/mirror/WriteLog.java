package dev.holdfast.storage.mirror;

import dev.holdfast.core.guest.ByteSizeText;
import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Appends the changes of one generation of a mirror. One thread appends, and another may sync meanwhile. */
public final class WriteLog implements Closeable {
    static final int HEADER = 2 * Long.BYTES;

    /** Of all segments that no replica has replaced yet. */
    private static final long MOST_BYTES = 16L << 30;
    /** So that no flush has much to do, an append syncs if nobody else has. */
    private static final long MOST_UNSYNCED = 32L << 20;

    private static final long HEADER_EVERY_NANOS = Duration.ofSeconds(1).toNanos();
    /** Written ahead of small changes: a flush that makes no file longer spares the file system's own journal. */
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(512 << 10);

    private final Path folder;
    private final LogRoom room;
    private FileChannel segment;
    private Path segmentFile;
    private volatile long end;
    private long zeroed;
    private volatile long synced;
    private long noted;
    private long notedAt;
    private long unchecked;
    /** Linux reports a failed write to one sync only, and the next one succeeds without the data. */
    private IOException syncFailure;

    WriteLog(Path folder, LogRoom room) throws IOException {
        this.folder = folder;
        this.room = room;
        requireRoom();
    }

    /** What comes before the first cut is in every snapshot that this log completes. */
    public void append(Change change) throws IOException {
        if (change.kind() == Change.Kind.CUT) {
            cut(change);
        } else if (segment != null) {
            write(change);
        }
    }

    private void write(Change change) throws IOException {
        VolumeWriter.write(segment, change.encoded(), end);
        end += change.size();
        if (end > zeroed && change.size() < ZEROS.capacity() / 8) {
            VolumeWriter.write(segment, ZEROS.duplicate(), end);
            zeroed = end + ZEROS.capacity();
        }
        unchecked += change.size();
        if (unchecked > LogRoom.ASKS_EVERY) {
            unchecked = 0;
            requireRoom();
        }
        if (unsyncedBytes() > MOST_UNSYNCED) {
            sync();
        }
    }

    public long unsyncedBytes() {
        return end - synced;
    }

    /** A segment ends with the name of the next one, so a reader misses none. */
    private synchronized void cut(Change cut) throws IOException {
        Path next = folder.resolve(Long.toString(cut.offset()));
        sync();
        Durable.replace(next, header(HEADER).array());
        if (segment != null) {
            VolumeWriter.write(segment, cut.encoded(), end);
            segment.force(false);
            VolumeWriter.write(segment, header(end + cut.size()), 0);
            segment.close();
        }
        segment = FileChannel.open(next, StandardOpenOption.WRITE);
        segmentFile = next;
        end = HEADER;
        zeroed = HEADER;
        synced = HEADER;
        noted = HEADER;
    }

    /** Makes all durable. The header follows, and lets a reader tell damage from a write that a power cut tore. */
    public synchronized void sync() throws IOException {
        if (syncFailure != null) {
            throw new IOException(syncFailure.getMessage(), syncFailure);
        }
        long appended = end;
        if (appended > synced) {
            try {
                segment.force(false);
            } catch (IOException failed) {
                syncFailure = failed;
                throw failed;
            }
            synced = appended;
        }
        if (synced > noted && (noted == HEADER || System.nanoTime() - notedAt > HEADER_EVERY_NANOS)) {
            VolumeWriter.write(segment, header(synced), 0);
            noted = synced;
            notedAt = System.nanoTime();
        }
    }

    /** Fails if somebody has deleted the log. Its open file would go on taking writes that no promotion can find. */
    public void requirePresent() throws IOException {
        if (segment != null && !Files.exists(segmentFile)) {
            throw new IOException("its write log " + segmentFile + " is gone");
        }
    }

    private static ByteBuffer header(long durable) {
        return ByteBuffer.allocate(HEADER).putLong(durable).putLong(~durable).flip();
    }

    private void requireRoom() throws IOException {
        room.requireToGrow();
        if (LogRoom.bytes(folder.toFile()) > MOST_BYTES) {
            throw new IOException(
                    "the machine wrote more than " + ByteSizeText.of(MOST_BYTES) + " since its last replica");
        }
    }

    /** The numbers of the segments in a folder. */
    static TreeSet<Long> segments(Path folder) throws IOException {
        return FileTree.children(folder).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.matches("\\d{1,18}"))
                .map(Long::valueOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public synchronized void close() throws IOException {
        try (FileChannel _ = segment) {
            sync();
        }
    }
}
