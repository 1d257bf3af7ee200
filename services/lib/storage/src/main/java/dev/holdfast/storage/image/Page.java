package dev.holdfast.storage.image;

import dev.holdfast.storage.manifest.BlockHash;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry.Image;
import dev.holdfast.storage.manifest.WrongContent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.zip.CRC32C;

/** The index of one page of an image: for each block its version, its checksum, and its slot in the page's data file. */
final class Page {

    /** The version of a block of zeros, which is not stored. */
    static final long HOLE = 0;

    private static final int SUMS = Image.PAGE * Long.BYTES;
    private static final int SLOTS = SUMS + Image.PAGE * Integer.BYTES;
    private static final int TRAILER = SLOTS + Image.PAGE * Integer.BYTES;
    private static final BlockHash EMPTY = new Page().hash();

    private final ByteBuffer table;

    Page() {
        this(new byte[TRAILER + Integer.BYTES]);
    }

    private Page(byte[] table) {
        this.table = ByteBuffer.wrap(table);
    }

    static Page read(Path file) throws IOException {
        return decode(Files.readAllBytes(file))
                .orElseThrow(() -> new WrongContent("the index " + file + " is damaged"));
    }

    /** Empty if it is damaged. */
    static Optional<Page> decode(byte[] bytes) {
        return Optional.of(new Page(bytes))
                .filter(page -> bytes.length == TRAILER + Integer.BYTES
                        && page.table.getInt(TRAILER) == checksum(page.table.slice(0, TRAILER)));
    }

    /** Whether these bytes can be the block. */
    boolean matches(int block, ByteBuffer bytes) {
        return version(block) == HOLE ? bytes.equals(ImageReader.ZEROS) : checksum(bytes) == sum(block);
    }

    byte[] encode() {
        return table.putInt(TRAILER, checksum(table.slice(0, TRAILER))).array();
    }

    static int checksum(ByteBuffer bytes) {
        CRC32C sum = new CRC32C();
        sum.update(bytes.duplicate());
        return (int) sum.getValue();
    }

    /** Blocks are counted from the beginning of the image. */
    long version(int block) {
        return table.getLong(block % Image.PAGE * Long.BYTES);
    }

    int sum(int block) {
        return table.getInt(SUMS + block % Image.PAGE * Integer.BYTES);
    }

    int slot(int block) {
        return table.getInt(SLOTS + block % Image.PAGE * Integer.BYTES);
    }

    void set(int block, long version, int sum, int slot) {
        int index = block % Image.PAGE;
        table.putLong(index * Long.BYTES, version)
                .putInt(SUMS + index * Integer.BYTES, sum)
                .putInt(SLOTS + index * Integer.BYTES, slot);
    }

    void addSlotsTo(BitSet used) {
        for (int block = 0; block < Image.PAGE; block++) {
            if (version(block) != HOLE) {
                used.set(slot(block));
            }
        }
    }

    /** The same on every node: slots are no part of it. */
    BlockHash id() {
        BlockHash hash = hash();
        return hash.equals(EMPTY) ? BlockHash.HOLE : hash;
    }

    private BlockHash hash() {
        return BlockHash.at(Blocks.sha256().digest(Arrays.copyOf(table.array(), SLOTS)), 0);
    }
}
