package dev.holdfast.storage.capture;

import dev.holdfast.host.file.FileCalls;
import dev.holdfast.storage.manifest.BlockHash;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry.Image;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.BitSet;

/**
 * Reads the blocks in which a live file may differ from a stored image.
 *
 * @param stale those blocks; null if it may be any
 */
public record ImageScan(Image from, BitSet stale) {

    /** Takes whole blocks in their order. The last of a file is filled up with zeros. */
    public interface Sink {
        void put(int block, ByteBuffer bytes) throws IOException;
    }

    public boolean reads(int block) {
        return stale == null || stale.get(block);
    }

    /** One that reads those blocks too. */
    public ImageScan and(BitSet more) {
        if (stale == null) {
            return this;
        }
        BitSet both = (BitSet) stale.clone();
        both.or(more);
        return new ImageScan(from, both);
    }

    /** @param size of the live file */
    public void read(Path live, long size, Sink sink) throws IOException {
        int count = Blocks.count(size);
        try (LiveInput input = LiveInput.open(live, from.path());
                Arena arena = Arena.ofConfined()) {
            MemorySegment buffer = arena.allocate(Blocks.BLOCK);
            long data = -1;
            int block = next(0, count);
            while (block < count) {
                long offset = (long) block * Blocks.BLOCK;
                data = data < offset ? input.nextData(offset) : data;
                int after = block + 1;
                if (data < offset + Blocks.BLOCK) {
                    int length = Blocks.length(size, block);
                    buffer.asSlice(length).fill((byte) 0);
                    if (!input.read(buffer.asSlice(0, length), offset)) {
                        throw new IOException("'" + from.path() + "' became shorter while it was read");
                    }
                    sink.put(block, buffer.asByteBuffer());
                } else if (from.page(block / Image.PAGE).equals(BlockHash.HOLE)) {
                    after = (int)
                            Math.min(Math.min(data / Blocks.BLOCK, count), (block / Image.PAGE + 1L) * Image.PAGE);
                } else {
                    sink.put(block, ByteBuffer.wrap(Blocks.ZEROS));
                }
                block = next(after, count);
            }
        }
    }

    /** About how much data it reads. */
    public long bytes(Path live) throws IOException {
        if (stale != null) {
            return (long) stale.cardinality() * Blocks.BLOCK;
        }
        try (FileCalls calls = new FileCalls()) {
            return calls.status(FileCalls.ABSOLUTE, LiveInput.absolute(live.resolve(from.path())))
                    .held();
        }
    }

    private int next(int block, int count) {
        int next = stale == null ? block : stale.nextSetBit(block);
        return next < 0 ? count : next;
    }
}
