package dev.holdfast.storage.manifest;

import java.io.DataInputStream;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Limits the heap that the hashes of one manifest take. They are all that stays in memory of a large manifest. */
@NullMarked
public final class HashBudget implements ManifestFormat.HashReader {
    /** What the work on an image takes beside its pages. It also limits how many images there are. */
    private static final int PER_IMAGE = 8192;

    /** With the default heap, these are the hashes of 31 GiB without holes. */
    private final long most = Runtime.getRuntime().maxMemory() / 16;

    private long used;

    public void charge(Entry.RegularFile file) throws InvalidManifest {
        charge(file.hashes().memory());
    }

    private void charge(long bytes) throws InvalidManifest {
        used += bytes > EntryCodec.FEW_HASHES ? bytes : 0;
        if (used > most) {
            throw new InvalidManifest("the checksums of the volume's blocks need more than " + (most >> 20)
                    + " MiB, and this node has no memory for them: keep its volumes on ZFS");
        }
    }

    /** Only counts. */
    @Override
    public BlockHashes read(Form form, DataInputStream in, long size) throws IOException {
        if (form == Form.PLAIN) {
            long bytes = (long) Blocks.count(size) * Blocks.HASH;
            in.skipNBytes(bytes);
            charge(bytes);
        } else {
            charge(BlockHashes.skipData(in, Blocks.count(size)));
        }
        return BlockHashes.NONE;
    }

    @Override
    public BlockHashes readPages(DataInputStream in, int count) throws IOException {
        charge(PER_IMAGE + BlockHashes.skipData(in, count));
        return BlockHashes.NONE;
    }
}
