package dev.holdfast.storage.capture;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicLong;

/** A file for the bytes of changed blocks, until they are stored. For several threads. */
public final class Scratch implements AutoCloseable {

    private final FileChannel channel;
    private final AtomicLong end = new AtomicLong();

    /** Begins with an empty file at that path. */
    public Scratch(Path file) throws IOException {
        this(FileChannel.open(
                file,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE));
    }

    private Scratch(FileChannel channel) {
        this.channel = channel;
    }

    /** Reads what somebody else has written there. */
    static Scratch existing(Path file) throws IOException {
        return new Scratch(FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS));
    }

    /** @return where the bytes begin */
    long append(ByteBuffer bytes) throws IOException {
        long offset = end.getAndAdd(bytes.remaining());
        for (long at = offset; bytes.hasRemaining(); ) {
            at += channel.write(bytes, at);
        }
        return offset;
    }

    /** Appends that many bytes from that offset at the buffer's position. */
    void read(long offset, int length, ByteBuffer into) throws IOException {
        ByteBuffer slice = into.slice(into.position(), length);
        while (slice.hasRemaining()) {
            if (channel.read(slice, offset + slice.position()) < 0) {
                throw new EOFException("scratch file ends before offset " + offset);
            }
        }
        into.position(into.position() + length);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
