package dev.holdfast.storage.scrub;

import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.file.Names;
import dev.holdfast.storage.capture.PinnedFile;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.volume.Pace;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads blocks from the disk itself: the page cache would hide damage, and guests need its room. A write to the same file may have
 * to wait for a read, so each is of one block. For one thread.
 */
public final class DirectFile implements Closeable {
    private static final int ALIGNMENT = 4096;

    private final FileCalls calls = new FileCalls();
    private final Arena arena = Arena.ofConfined();
    private final MemorySegment buffer = arena.allocate(Blocks.BLOCK, ALIGNMENT);
    private final String name;
    private final Pace pace;
    /** Negative if the file is missing or damaged. */
    private int descriptor = -1;

    private interface Finder {
        PinnedFile find(FileCalls calls) throws IOException;
    }

    private DirectFile(String name, Pace pace, Finder finder) throws IOException {
        this.name = name;
        this.pace = pace;
        try (PinnedFile file = finder.find(calls)) {
            if (calls.status(file.descriptor(), "").isRegular()) {
                descriptor = calls.reopenDirect(file.descriptor(), name);
            }
        } catch (IOException failed) {
            if (!isDamage(failed)) {
                close();
                throw failed;
            }
        }
    }

    /** A missing file opens too, and none of its blocks can be read. */
    public static DirectFile open(Path file, Pace pace) throws IOException {
        String name = Names.absolute(file);
        return new DirectFile(
                name, pace, calls -> new PinnedFile(calls.open(FileCalls.ABSOLUTE, name, FileCalls.PATH)));
    }

    /** As {@link #open}, for a file that a guest may replace by a link. */
    public static DirectFile openLive(Path live, String file, Pace pace) throws IOException {
        return new DirectFile(file, pace, _ -> PinnedFile.of(live, Names.readable(file)));
    }

    /** Not a failure of this process, such as too many open files, which must raise no alarm. */
    private static boolean isDamage(IOException failure) {
        return failure instanceof NoSuchFileException
                || Stream.of("Input/output error", "Structure needs cleaning", "Bad message", "No data available")
                        .anyMatch(String.valueOf(failure.getMessage())::contains);
    }

    /** Empty if the disk does not give it out. It is shorter at the end of the file, and valid until the next call. */
    public Optional<ByteBuffer> read(int block) throws IOException {
        try {
            return descriptor < 0
                    ? Optional.empty()
                    : Optional.of(buffer.asByteBuffer()
                            .limit(calls.read(descriptor, buffer, (long) block * Blocks.BLOCK, name)));
        } catch (IOException failed) {
            if (isDamage(failed)) {
                return Optional.empty();
            }
            throw failed;
        } finally {
            pace.read(Blocks.BLOCK);
        }
    }

    /** As {@link #read}, filled up with zeros, as the last block of an image is. */
    public Optional<ByteBuffer> readPadded(int block) throws IOException {
        return read(block).map(bytes -> {
            buffer.asSlice(bytes.limit()).fill((byte) 0);
            return bytes.clear();
        });
    }

    /** The first block from that one on that is not all a hole. */
    public long nextData(int block) throws IOException {
        return descriptor < 0 ? block : calls.nextData(descriptor, (long) block * Blocks.BLOCK, name) / Blocks.BLOCK;
    }

    /** The file from its start. It ends early at a block that cannot be read. */
    public InputStream stream() {
        return new InputStream() {
            private ByteBuffer rest = ByteBuffer.allocate(0);
            private int next;

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                if (length > 0 && !rest.hasRemaining()) {
                    rest = DirectFile.this.read(next).orElse(rest);
                    if (!rest.hasRemaining()) {
                        return -1;
                    }
                    next++;
                }
                int count = Math.min(length, rest.remaining());
                rest.get(into, offset, count);
                return count;
            }
        };
    }

    /** Bytes that stay valid. */
    public static ByteBuffer copyOf(ByteBuffer bytes) {
        return ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).flip();
    }

    @Override
    public void close() {
        if (descriptor >= 0) {
            FileCalls.close(descriptor);
        }
        arena.close();
        calls.close();
    }
}
