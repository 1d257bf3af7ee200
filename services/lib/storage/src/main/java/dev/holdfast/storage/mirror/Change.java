package dev.holdfast.storage.mirror;

import dev.holdfast.storage.manifest.Blocks;
import java.io.DataInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * One change to a machine's files, in the form in which it travels and is stored: a checksum of the rest, the size, kind, offset,
 * length, file name and data. It is filled again and again, by one thread.
 */
public final class Change {
    /** Of one change. */
    public static final int MOST_DATA = 256 << 10;

    /** As a specification allows. */
    private static final long LARGEST_DISK = 64L << 40;

    private static final int LONGEST_NAME = 1024;
    private static final int SIZE = 4;
    private static final int KIND = 8;
    private static final int OFFSET = 9;
    private static final int LENGTH = 17;
    private static final int NAME = 25;
    private static final Kind[] KINDS = Kind.values();

    /** Stored by their positions. */
    public enum Kind {
        WRITE,
        ZERO,
        /** The data is the whole file. */
        REPLACE,
        /** All before it has to be durable. */
        FLUSH,
        /** The snapshot whose sequence is the offset is taken after this, and holds all before it. */
        CUT,
        PING
    }

    /** Bytes that are no change. */
    public static final class Damaged extends IOException {
        private static final long serialVersionUID = 1L;

        Damaged(String message) {
            super(message);
        }
    }

    private final CRC32C checksum = new CRC32C();
    private ByteBuffer bytes = ByteBuffer.allocate(NAME + LONGEST_NAME);

    /** Makes it one that is about no file. */
    public Change set(Kind kind, long number) {
        return begin(kind, "", number, 0).seal();
    }

    /** @param data has that many bytes, if the kind has any */
    public Change set(Kind kind, String file, long offset, long length, DataInput data) throws IOException {
        begin(kind, file, offset, length);
        data.readFully(bytes.array(), size() - dataBytes(), dataBytes());
        return seal();
    }

    private Change begin(Kind kind, String file, long offset, long length) {
        byte[] name = file.getBytes(StandardCharsets.UTF_8);
        bytes.put(KIND, (byte) kind.ordinal()).putLong(OFFSET, offset).putLong(LENGTH, length);
        bytes.putInt(SIZE, NAME + name.length + dataBytes());
        grow();
        bytes.put(NAME, name);
        return this;
    }

    private Change seal() {
        bytes.putInt(0, checksum());
        return this;
    }

    /** Makes it the next one of the stream. */
    public Change read(DataInput in) throws IOException {
        in.readFully(bytes.array(), 0, NAME);
        if (size() < NAME || size() > NAME + LONGEST_NAME + MOST_DATA) {
            throw new Damaged("a change of " + size() + " bytes");
        }
        grow();
        in.readFully(bytes.array(), NAME, size() - NAME);
        if (bytes.getInt(0) != checksum() || Byte.toUnsignedInt(bytes.get(KIND)) >= KINDS.length) {
            throw new Damaged("a change does not match its checksum");
        }
        boolean hasData = kind() == Kind.WRITE || kind() == Kind.REPLACE;
        boolean isInDisk = offset() >= 0 && length() >= 0 && length() <= LARGEST_DISK - offset();
        if ((hasData || kind() == Kind.ZERO) && !isInDisk || hasData && length() > size() - NAME) {
            throw new Damaged("a change of " + length() + " bytes at byte " + offset());
        }
        return this;
    }

    private void grow() {
        if (size() > bytes.capacity()) {
            bytes = ByteBuffer.wrap(Arrays.copyOf(bytes.array(), size()));
        }
    }

    private int checksum() {
        checksum.reset();
        checksum.update(bytes.array(), SIZE, size() - SIZE);
        return (int) checksum.getValue();
    }

    private int dataBytes() {
        return kind() == Kind.WRITE || kind() == Kind.REPLACE ? Math.toIntExact(length()) : 0;
    }

    public Kind kind() {
        return KINDS[bytes.get(KIND)];
    }

    public long offset() {
        return bytes.getLong(OFFSET);
    }

    public long length() {
        return bytes.getLong(LENGTH);
    }

    /** Relative to the volume. */
    public String file() {
        return new String(bytes.array(), NAME, size() - dataBytes() - NAME, StandardCharsets.UTF_8);
    }

    ByteBuffer data() {
        return bytes.slice(size() - dataBytes(), dataBytes());
    }

    public int size() {
        return bytes.getInt(SIZE);
    }

    /** All of it, from the start of its array. */
    public ByteBuffer encoded() {
        return bytes.slice(0, size());
    }

    /** Adds the blocks that it touches to those of its file. */
    public void noteIn(Map<String, BitSet> blocks) {
        if (kind() == Kind.WRITE || kind() == Kind.ZERO) {
            blocks.computeIfAbsent(file(), _ -> new BitSet())
                    .set((int) (offset() / Blocks.BLOCK), Blocks.count(offset() + length()));
        }
    }
}
