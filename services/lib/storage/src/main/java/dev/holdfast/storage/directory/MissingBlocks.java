package dev.holdfast.storage.directory;

import dev.holdfast.storage.manifest.BlockIndex;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry.RegularFile;
import dev.holdfast.storage.manifest.Manifest;
import dev.holdfast.storage.manifest.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The blocks of a snapshot that a base does not hold, each distinct one once, in the order of the manifest. Both ends
 * of an increment come to the same list from the two manifests, so it is never sent. Holes are never among them.
 */
final class MissingBlocks {

    record Missing(RegularFile file, int block) {}

    private final List<Missing> blocks = new ArrayList<>();
    private long bytes;

    MissingBlocks(Reference base, Manifest manifest) {
        List<RegularFile> files = manifest.files();
        BlockIndex index = new BlockIndex(files);
        for (RegularFile file : files) {
            Optional<RegularFile> earlier = base.file(file.path());
            for (int block = file.hashes().nextData(0); block >= 0; block = file.hashes().nextData(block + 1)) {
                boolean inPlace = earlier.isPresent()
                        && block < earlier.get().hashes().count()
                        && file.hashes().sameAt(block, earlier.get().hashes());
                if (!inPlace && !base.holds(file.hashes().at(block)) && index.isFirst(file, block)) {
                    blocks.add(new Missing(file, block));
                    bytes += Blocks.length(file.size(), block);
                }
            }
        }
    }

    List<Missing> blocks() {
        return blocks;
    }

    long bytes() {
        return bytes;
    }
}
