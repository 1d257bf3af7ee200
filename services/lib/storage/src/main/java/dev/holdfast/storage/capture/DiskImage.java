package dev.holdfast.storage.capture;

import dev.holdfast.storage.capture.Capture.Change;
import dev.holdfast.storage.manifest.BlockHashes;
import dev.holdfast.storage.manifest.Blocks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * An image that QEMU copies a disk to, or only what changed of it: in its format qcow2 each cluster that was written says so,
 * and may say that it is zeros (docs/interop/qcow2.rst of QEMU). A cluster is a block here. What QEMU wrote is not trusted: it
 * belongs to the machine.
 */
final class DiskImage {

    private static final int CLUSTER_BITS = 16;
    private static final int MAGIC = 0x514649fb;
    private static final int HEADER = 104;
    private static final int REFERENCE_COUNT_BITS_LOG = 4;

    /** Of the tables that say where clusters are. */
    private static final int ENTRIES = Blocks.BLOCK / Long.BYTES;
    private static final long OFFSET = 0x00ff_ffff_ffff_fe00L;
    private static final long COMPRESSED = 1L << 62;
    private static final long ZEROS = 1;

    private DiskImage() {}

    /** Makes one in which nothing is written yet, for whoever makes it alone. */
    static void create(Path file, long size) throws IOException {
        int tables = Math.toIntExact(Math.ceilDiv(size, (long) ENTRIES * Blocks.BLOCK));
        int clusters = 3 + Math.ceilDiv(tables, ENTRIES);
        try (FileChannel image = FileChannel.open(
                file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            // Version 3; no backing file, encryption, snapshots or features. Then the table of reference counts, the first of
            // those, and the table of tables.
            write(image, 0, ByteBuffer.allocate(HEADER).putInt(MAGIC).putInt(3).putLong(0).putInt(0).putInt(CLUSTER_BITS)
                    .putLong(sectors(size)).putInt(0).putInt(tables).putLong(3L * Blocks.BLOCK).putLong(Blocks.BLOCK).putInt(1)
                    .putInt(0).putLong(0).putLong(0).putLong(0).putLong(0).putInt(REFERENCE_COUNT_BITS_LOG).putInt(HEADER));
            write(image, Blocks.BLOCK, ByteBuffer.allocate(Long.BYTES).putLong(2L * Blocks.BLOCK));
            ByteBuffer counts = ByteBuffer.allocate(clusters * Short.BYTES);
            while (counts.hasRemaining()) {
                counts.putShort((short) 1);
            }
            write(image, 2L * Blocks.BLOCK, counts);
            write(image, (long) clusters * Blocks.BLOCK - 1, ByteBuffer.allocate(1).put((byte) 0));
        }
    }

    private static void write(FileChannel image, long offset, ByteBuffer bytes) throws IOException {
        bytes.flip();
        for (long at = offset; bytes.hasRemaining(); ) {
            at += image.write(bytes, at);
        }
    }

    /**
     * What was written, by block; the bytes are where they are in the image.
     *
     * @param size of the disk
     * @param earlier what the disk held before: zeros are named only where it had data
     * @throws IOException if this is no such image, or of another disk
     */
    static Map<Integer, Change> written(Scratch image, long size, BlockHashes earlier) throws IOException {
        Map<Integer, Change> written = new HashMap<>();
        forEach(image, size, (block, change) -> {
            if (!change.isHole() || block < earlier.count() && !earlier.isZeros(block, change.length())) {
                written.put(block, change);
            }
        });
        return written;
    }

    interface Visitor {
        void visit(int block, Change change) throws IOException;
    }

    /** What was written, zeros too, in the order of the blocks. */
    static void forEach(Scratch image, long size, Visitor visitor) throws IOException {
        ByteBuffer header = read(image, 0, HEADER);
        if (header.getInt(0) != MAGIC || header.getInt(20) != CLUSTER_BITS || header.getLong(24) != sectors(size)) {
            throw new IOException("QEMU's copy of a disk has an unexpected format");
        }
        int tables = Math.ceilDiv(Blocks.count(size), ENTRIES);
        ByteBuffer places = read(image, header.getLong(40), tables * Long.BYTES);
        for (int table = 0; table < tables; table++) {
            long place = places.getLong(table * Long.BYTES) & OFFSET;
            if (place != 0) {
                readTable(read(image, place, Blocks.BLOCK), table * ENTRIES, size, visitor);
            }
        }
    }

    private static void readTable(ByteBuffer entries, int first, long size, Visitor visitor) throws IOException {
        int count = Math.min(ENTRIES, Blocks.count(size) - first);
        for (int i = 0; i < count; i++) {
            long entry = entries.getLong(i * Long.BYTES);
            int block = first + i;
            int length = Blocks.length(size, block);
            if ((entry & COMPRESSED) != 0) {
                throw new IOException("QEMU's copy of a disk is compressed");
            } else if ((entry & ZEROS) != 0) {
                visitor.visit(block, new Change(length, Change.NOWHERE));
            } else if ((entry & OFFSET) != 0) {
                visitor.visit(block, new Change(length, entry & OFFSET));
            }
        }
    }

    /** QEMU counts a disk in whole sectors. */
    private static long sectors(long size) {
        return Math.ceilDiv(size, 512L) * 512;
    }

    private static ByteBuffer read(Scratch image, long offset, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        image.read(offset, length, bytes);
        return bytes;
    }
}
