package dev.holdfast.storage.manifest;

import dev.holdfast.storage.manifest.Entry.RegularFile;
import dev.holdfast.storage.spill.HashIndex;
import dev.holdfast.storage.spill.Spill;
import java.util.List;

/** Finds a block by its hash among the files of a manifest. */
public final class BlockIndex {
    private final List<Entry> entries;
    /** Each number is the place of a file among the entries, and that of its block. */
    private final HashIndex blocks;

    public BlockIndex(List<Entry> entries) {
        this.entries = entries;
        this.blocks = new HashIndex(Spill.current(), 0);
        for (int place = 0; place < entries.size(); place++) {
            if (entries.get(place) instanceof RegularFile file) {
                add(place, file.hashes());
            }
        }
    }

    private void add(int place, BlockHashes hashes) {
        for (int block = hashes.nextData(0); block >= 0; block = hashes.nextData(block + 1)) {
            if (!holds(hashes.at(block))) {
                blocks.add(key(hashes.at(block)), (long) place << 32 | block);
            }
        }
    }

    private static long key(BlockHash hash) {
        return HashIndex.hash(hash.a(), hash.b(), hash.c(), hash.d());
    }

    private long number(BlockHash hash) {
        return blocks.find(key(hash), number -> file(number).hashes().at((int) number).equals(hash));
    }

    private RegularFile file(long number) {
        return (RegularFile) entries.get((int) (number >>> 32));
    }

    boolean holds(BlockHash hash) {
        return number(hash) != HashIndex.NOTHING;
    }

    /** Whether no block before that one, in the order of the files, has its hash. */
    public boolean isFirst(RegularFile file, int block) {
        long number = number(file.hashes().at(block));
        return (int) number == block && file(number).path().equals(file.path());
    }

    /** The first block with that hash. @return null if it is nowhere */
    public Reference.Location find(PartTree tree, BlockHash hash) {
        long number = number(hash);
        return number == HashIndex.NOTHING ? null : new Reference.Location(tree, file(number), (int) number);
    }
}
