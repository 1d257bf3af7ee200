package dev.holdfast.storage.manifest;

import dev.holdfast.storage.manifest.Entry.RegularFile;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/**
 * Finds a block by its hash among many files. Some 16 to 32 bytes for each block: a map of objects took four times as much
 * as the hashes themselves.
 */
public final class BlockIndex {

    private static final long NOTHING = -1;

    private final List<RegularFile> files;
    /** Number of the file and of its block; a block lies in the first free slot from that of its hash on. */
    private final long[] slots;

    public BlockIndex(Collection<RegularFile> files) {
        this.files = List.copyOf(files);
        long blocks = 0;
        for (RegularFile file : this.files) {
            for (int block = file.hashes().nextData(0); block >= 0; block = file.hashes().nextData(block + 1)) {
                blocks++;
            }
        }
        slots = new long[Math.toIntExact(Math.max(2, Long.highestOneBit(blocks) * 4))];
        Arrays.fill(slots, NOTHING);
        for (int number = 0; number < this.files.size(); number++) {
            add(number, this.files.get(number).hashes());
        }
    }

    private void add(int number, BlockHashes hashes) {
        for (int block = hashes.nextData(0); block >= 0; block = hashes.nextData(block + 1)) {
            int slot = slot(hashes.at(block));
            if (slots[slot] == NOTHING) {
                slots[slot] = (long) number << 32 | block;
            }
        }
    }

    /** Where that hash lies, or would. */
    private int slot(BlockHash hash) {
        int slot = (int) hash.a() & slots.length - 1;
        while (slots[slot] != NOTHING && !file(slot).hashes().at(block(slot)).equals(hash)) {
            slot = slot + 1 & slots.length - 1;
        }
        return slot;
    }

    private RegularFile file(int slot) {
        return files.get((int) (slots[slot] >>> 32));
    }

    private int block(int slot) {
        return (int) slots[slot];
    }

    boolean holds(BlockHash hash) {
        return slots[slot(hash)] != NOTHING;
    }

    /** Whether no block before that one, in the order of the files, has its hash. */
    public boolean isFirst(RegularFile file, int block) {
        int slot = slot(file.hashes().at(block));
        return file(slot) == file && block(slot) == block;
    }

    /** The first block with that hash. @return null if it is nowhere */
    public Reference.Location find(PartTree tree, BlockHash hash) {
        int slot = slot(hash);
        return slots[slot] == NOTHING ? null : new Reference.Location(tree, file(slot), block(slot));
    }
}
