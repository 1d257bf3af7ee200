package dev.holdfast.replication;

import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.manifest.Blocks;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The bytes of the storage model's disk. Each block is told by one number, its tag. A write fills a block with a new positive tag, and
 * a hole has the tag 0. Rot fills the block's second sector with a new negative tag, so it can be followed from copy to copy.
 */
@NullMarked
final class ModelDisk {

    static final String NAME = "system.raw";
    static final int BLOCKS = 6;
    static final int BYTES = BLOCKS * Blocks.BLOCK;

    /** The disk lacks its last block until it grows. */
    static final int FIRST_BYTES = BYTES - Blocks.BLOCK;

    /** A disk that may be added later. It has one block, which is written once. */
    static final String SECOND = "data.raw";

    /** Of bytes that neither a write nor rot has made. */
    private static final long GARBAGE = Long.MIN_VALUE;

    private static final int SECTOR = 512;

    private ModelDisk() {}

    static byte[] block(long tag) {
        return filled(tag, Blocks.BLOCK);
    }

    private static byte[] filled(long tag, int length) {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            bytes.putLong(tag);
        }
        return bytes.array();
    }

    /** The tag is the file's new time too, because the kernel's clock is too coarse for steps that follow each other at once. */
    static void write(Path file, int block, long tag) throws IOException {
        put(file, (long) block * Blocks.BLOCK, block(tag));
        Files.setLastModifiedTime(file, FileTime.fromMillis(tag * 1000));
    }

    static void rot(Path file, int block, long tag) throws IOException {
        FileTime changed = Files.getLastModifiedTime(file);
        put(file, (long) block * Blocks.BLOCK + SECTOR, filled(tag, SECTOR));
        Files.setLastModifiedTime(file, changed);
    }

    private static void put(Path file, long offset, byte[] bytes) throws IOException {
        try (RandomAccessFile disk = new RandomAccessFile(file.toFile(), "rw")) {
            disk.seek(offset);
            disk.write(bytes);
        }
    }

    static void resize(Path file, long bytes) throws IOException {
        try (RandomAccessFile disk = new RandomAccessFile(file.toFile(), "rw")) {
            disk.setLength(bytes);
        }
    }

    static boolean has(Path file, int block) {
        return file.toFile().length() > (long) block * Blocks.BLOCK;
    }

    /** Empty if there is no such file. What lies behind its end counts as holes. */
    static List<Long> tags(Path file) throws IOException {
        List<Long> tags =
                new ArrayList<>(blocks(file).stream().map(ModelDisk::tagOf).toList());
        while (!tags.isEmpty() && tags.size() < BLOCKS) {
            tags.add(0L);
        }
        return tags;
    }

    static List<ByteBuffer> blocks(Path file) throws IOException {
        ByteBuffer all = ByteBuffer.wrap(Files.exists(file) ? Files.readAllBytes(file) : new byte[0]);
        List<ByteBuffer> blocks = new ArrayList<>();
        for (int at = 0; at < all.limit(); at += Blocks.BLOCK) {
            blocks.add(all.slice(at, Math.min(Blocks.BLOCK, all.limit() - at)));
        }
        return blocks;
    }

    static long tagOf(ByteBuffer block) {
        if (block.limit() < Blocks.BLOCK) {
            return GARBAGE;
        }
        long rot = block.getLong(SECTOR);
        if (rot < 0) {
            return rot;
        }
        // It equals itself shifted by one number only if all its numbers are the same.
        int rest = Blocks.BLOCK - Long.BYTES;
        return block.slice(0, rest).equals(block.slice(Long.BYTES, rest)) ? block.getLong(0) : GARBAGE;
    }

    /** Damages the indexes beside that file of a store. */
    static void rotIndexes(Path data, boolean withSpares, long tag) throws IOException {
        for (Path file : FileTree.children(data.getParent())) {
            if (!file.equals(data) && (withSpares || !file.toString().endsWith(".spare"))) {
                rot(file, 0, tag);
            }
        }
    }
}
