package dev.holdfast.storage.manifest;

import dev.holdfast.storage.manifest.Entry.RegularFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Gives the blocks that are in no earlier tree. Asked once for each distinct block, in the order of the manifest. */
@FunctionalInterface
public interface BlockSource {

    /** Appends exactly the block's bytes at the buffer's position. */
    void read(RegularFile file, int block, ByteBuffer into) throws IOException;
}
