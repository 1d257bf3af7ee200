package dev.holdfast.storage.image;

import dev.holdfast.host.file.Durable;
import dev.holdfast.storage.manifest.Attributes;
import dev.holdfast.storage.manifest.BlockHash;
import dev.holdfast.storage.manifest.BlockHashes;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry.Image;
import dev.holdfast.storage.volume.Steps;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Stores an image that differs from a stored one. Takes whole blocks in their order, under the store's lock. */
public final class ImageWriter implements Closeable {

    /** No more than this waits for the disk, so that the syncs of the node's log never queue behind gigabytes. */
    static final long SYNC_EVERY = 64L << 20;

    private static final SecureRandom VERSIONS = new SecureRandom();

    private final ImageStore store;
    private final Image base;
    private final ImageReader before;
    private final Steps steps;
    private final Progress progress;
    private final long version = VERSIONS.nextLong() | 1;
    private final Map<Integer, BlockHash> changed = new HashMap<>();
    private final Set<Path> unsynced = new HashSet<>();
    private long unsyncedBytes;
    private long dataBytes;
    private int number = -1;
    private PageFolder folder;
    private Page page;
    private BitSet used;
    private BlockFile data;

    /** Hears how much of a large image is durable. */
    public interface Progress {
        /** @param dataBytes of the image with that many pages new, and the others as in the base */
        void synced(int pages, long dataBytes) throws IOException;
    }

    /** @param base no larger than the image that is made */
    public ImageWriter(ImageStore store, Image base, Steps steps) throws IOException {
        this(store, base, steps, (_, _) -> {});
    }

    ImageWriter(ImageStore store, Image base, Steps steps, Progress progress) throws IOException {
        this.progress = progress;
        store.create();
        this.store = store;
        this.base = base;
        this.before = new ImageReader(store, base);
        this.steps = steps;
        this.dataBytes = base.dataBytes();
    }

    /** Costs no room if the base has the same bytes there. */
    public void put(int block, ByteBuffer bytes) throws IOException {
        store.taken(base.path(), block);
        if (!before.holds(block, bytes) && goodCopyOfRot(block, bytes).isEmpty() && !isLost(block, bytes)) {
            putAnew(block, bytes);
        }
    }

    /**
     * Replaces a block that is damaged in the base by that of the live disk. If that has rotted too, the block stays damaged here and
     * keeps its version, so that no increment carries the rot to a good copy.
     *
     * @param mayBeWritten false if it is known that nobody has written the block since the base
     */
    public void repair(int block, ByteBuffer live, boolean mayBeWritten) throws IOException {
        Optional<ByteBuffer> good = goodCopyOfRot(block, live);
        if (good.isPresent()) {
            putAnew(block, good.get());
        } else if (mayBeWritten && !isLost(block, live) || before.pageOf(block).matches(block, live)) {
            store.taken(base.path(), block);
            putAnew(block, live);
        }
    }

    /** For a block whose checksum is lost. Only rot that was noted before is kept out. */
    public void putUnchecked(int block, ByteBuffer live) throws IOException {
        Optional<ByteBuffer> good = store.rotten().notedCopy(base.path(), block, live);
        if (good.isPresent()) {
            putAnew(block, good.get());
        } else {
            put(block, live);
        }
    }

    private boolean isLost(int block, ByteBuffer live) throws IOException {
        return store.rotten().isLost(base.path(), block, live, before);
    }

    private Optional<ByteBuffer> goodCopyOfRot(int block, ByteBuffer live) throws IOException {
        return store.rotten().goodCopy(base.path(), block, live, before);
    }

    private void putAnew(int block, ByteBuffer bytes) throws IOException {
        put(block, bytes.equals(ImageReader.ZEROS) ? Page.HOLE : version, bytes);
    }

    void put(int block, long itsVersion, ByteBuffer bytes) throws IOException {
        if (block / Image.PAGE != number) {
            endPage();
            beginPage(block / Image.PAGE);
        }
        dataBytes -= page.version(block) == Page.HOLE ? 0 : Blocks.BLOCK;
        if (itsVersion == Page.HOLE) {
            page.set(block, Page.HOLE, 0, 0);
            return;
        }
        int slot = used.nextClearBit(0);
        used.set(slot);
        data.write(slot, bytes);
        page.set(block, itsVersion, Page.checksum(bytes), slot);
        dataBytes += Blocks.BLOCK;
        unsyncedBytes += Blocks.BLOCK;
    }

    private void beginPage(int next) throws IOException {
        number = next;
        folder = store.folder(base.path(), next);
        if (unsynced.isEmpty()) {
            store.requireRoom(2 * SYNC_EVERY);
            unsynced.add(Durable.createDirectory(folder.path().getParent()));
        }
        Files.createDirectories(folder.path());
        page = store.read(base, next);
        used = folder.usedSlots();
        data = BlockFile.toWrite(folder.data());
    }

    private void endPage() throws IOException {
        if (data == null) {
            return;
        }
        BlockHash id = page.id();
        changed.put(number, id);
        if (store.isSuspect(folder.index(id))) {
            // Stored snapshots name this index, so it changes in one step, after its blocks.
            Durable.syncAll(Set.of(folder.data(), folder.path(), folder.path().getParent()));
            new IndexFile(folder.index(id)).replace(page);
            store.rewritten(folder.index(id));
        }
        if (id.equals(BlockHash.HOLE) || Files.exists(folder.index(id))) {
            abandonPage();
            return;
        }
        store.aboutToWrite(folder.index(id));
        new IndexFile(folder.index(id)).create(page);
        data.close();
        data = null;
        unsynced.addAll(List.of(folder.data(), folder.index(id), folder.path()));
        steps.reached(Steps.Step.PART_WRITTEN);
        if (unsyncedBytes >= SYNC_EVERY) {
            sync();
            progress.synced(number + 1, dataBytes);
        }
    }

    /** The next sweep frees the slots that were written for it. */
    private void abandonPage() throws IOException {
        store.aboutToWrite(folder.index(BlockHash.HOLE));
        data.close();
        data = null;
    }

    private void sync() throws IOException {
        Durable.syncAll(unsynced);
        unsynced.clear();
        unsyncedBytes = 0;
    }

    /** The new image, durable. */
    public Image finish(Attributes attributes, long size) throws IOException {
        endPage();
        sync();
        BlockHashes.Builder pages = new BlockHashes.Builder(Image.pageCount(size));
        for (int each = 0; each < Image.pageCount(size); each++) {
            BlockHash id = changed.getOrDefault(each, base.page(each));
            if (!id.equals(BlockHash.HOLE)) {
                pages.set(each, id.bytes());
            }
        }
        return new Image(base.path(), attributes, size, dataBytes, pages.build());
    }

    @Override
    public void close() throws IOException {
        try (before) {
            if (data != null) {
                abandonPage();
            }
        }
    }
}
