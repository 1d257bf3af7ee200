package dev.holdfast.storage.directory;

import dev.holdfast.storage.manifest.BlockHashes;
import dev.holdfast.storage.manifest.BlockIndex;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry;
import dev.holdfast.storage.manifest.Entry.RegularFile;
import dev.holdfast.storage.manifest.Manifest;
import dev.holdfast.storage.manifest.Reference;
import java.io.IOException;
import java.util.BitSet;

/**
 * The blocks of a snapshot that a base does not hold, each distinct one once, in the order of the manifest. Both ends
 * of an increment come to the same list from the two manifests, so it is never sent. Holes are never among them.
 */
final class MissingBlocks {
    private final Manifest manifest;
    /** One bit for each block of the manifest that holds data. */
    private final BitSet missing = new BitSet();
    private BlockIndex index;
    private long bytes;

    /** Takes one block after the other. */
    interface Visitor {
        void visit(RegularFile file, int block) throws IOException;
    }

    MissingBlocks(Reference base, Manifest manifest) {
        this.manifest = manifest;
        int bit = 0;
        for (Entry entry : manifest.entries()) {
            if (entry instanceof RegularFile file) {
                BlockHashes earlier = base.file(file.path()).map(RegularFile::hashes).orElse(BlockHashes.NONE);
                for (int block = file.hashes().nextData(0); block >= 0; block = file.hashes().nextData(block + 1), bit++) {
                    if (!file.hashes().sameAt(block, earlier) && !base.holds(file.hashes().at(block)) && isFirst(file, block)) {
                        missing.set(bit);
                        bytes += Blocks.length(file.size(), block);
                    }
                }
            }
        }
        index = null;
    }

    private boolean isFirst(RegularFile file, int block) {
        index = index == null ? new BlockIndex(manifest.entries()) : index;
        return index.isFirst(file, block);
    }

    void forEach(Visitor visitor) throws IOException {
        int bit = 0;
        for (Entry entry : manifest.entries()) {
            if (entry instanceof RegularFile file) {
                for (int block = file.hashes().nextData(0); block >= 0; block = file.hashes().nextData(block + 1)) {
                    if (missing.get(bit++)) {
                        visitor.visit(file, block);
                    }
                }
            }
        }
    }

    long bytes() {
        return bytes;
    }
}
