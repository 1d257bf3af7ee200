package dev.holdfast.storage.image;

import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.manifest.BlockHash;
import dev.holdfast.storage.manifest.BlockHashes;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry.Image;
import dev.holdfast.storage.manifest.InvalidManifest;
import dev.holdfast.storage.manifest.SnapshotName;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.manifest.WrongContent;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.Pace;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The blocks of all images of one volume. One thread writes at a time; whoever holds a snapshot may read it meanwhile. */
public final class ImageStore {

    /** Stays free: the node's log may be on the same file system. */
    private static final long RESERVE = 512L << 20;

    private final VolumeLayout layout;
    private final Supplier<List<Image>> drafts;
    private final ReentrantLock writing = new ReentrantLock();

    /** Indexes that perhaps no snapshot names. */
    private final Set<Path> candidates = ConcurrentHashMap.newKeySet();

    /** Indexes of pages in which a reader has found damage. After a restart, the next reader finds it again. */
    private final Set<Path> suspect = ConcurrentHashMap.newKeySet();

    private final RottenBlocks rotten;
    private volatile WrittenBlocks watch;

    private boolean listed;

    /** @param drafts images that stay although no snapshot names them; they grow in number only under {@link #lock} */
    public ImageStore(VolumeLayout layout, Supplier<List<Image>> drafts) {
        this.layout = layout;
        this.drafts = drafts;
        this.rotten = new RottenBlocks(layout);
    }

    /** What a scrub has found in the live disks. */
    public RottenBlocks rotten() {
        return rotten;
    }

    /** Notes there which blocks snapshots take from the live disks from now on; null ends that. */
    void watch(WrittenBlocks written) {
        watch = written;
    }

    /** A snapshot takes that block from a live disk. */
    void taken(String disk, int block) {
        WrittenBlocks written = watch;
        if (written != null) {
            written.add(disk, block);
        }
    }

    /** The right to write. To be held until a manifest names what was written. */
    public Closeable lock() throws IOException {
        try {
            writing.lockInterruptibly();
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
        try {
            sweep();
        } catch (IOException | RuntimeException failed) {
            writing.unlock();
            throw failed;
        }
        return writing::unlock;
    }

    /** To be told once a snapshot or a draft with that image is gone. */
    public void release(Image image) {
        indexes(image).forEach(candidates::add);
    }

    /** Frees what was released, unless somebody writes; the next writer does so then. */
    public void tidy() {
        if (writing.tryLock()) {
            try {
                sweep();
            } catch (IOException failed) {
                // The next writer sweeps first, and fails with the reason if it cannot.
            } finally {
                writing.unlock();
            }
        }
    }

    /** Whether each of its pages has an index here. */
    public boolean hasIndexes(Image image) {
        return indexes(image).allMatch(Files::exists);
    }

    /** A node that receives asks for such an image whole, which heals the damage. */
    public boolean isSuspect(Image image) {
        return !suspect.isEmpty() && indexes(image).anyMatch(suspect::contains);
    }

    /** Whether another image can build on it. Its checksums still count if only blocks are damaged. */
    public boolean hasSoundIndexes(Image image) throws IOException {
        for (int page : suspectPages(image)) {
            if (folder(image.path(), page)
                    .readDirect(image.page(page), Pace.NONE)
                    .isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** Reads the pages in which damage was found. An index that has been lost meanwhile fails the next reader. */
    public BitSet damagedBlocks(Image image) throws IOException {
        BitSet damaged = new BitSet();
        for (int page : suspectPages(image)) {
            PageFolder folder = folder(image.path(), page);
            Optional<Page> index = folder.readDirect(image.page(page), Pace.NONE);
            for (int block = page * Image.PAGE; index.isPresent() && block / Image.PAGE == page; block++) {
                damaged.set(block, folder.readDirect(index.get(), block).isEmpty());
            }
        }
        return damaged;
    }

    /**
     * The image with holes for the pages whose index is damaged, so that the others still count.
     *
     * @param lost gets the blocks of those pages
     */
    public Image withoutLostPages(Image image, BitSet lost) throws IOException {
        if (hasSoundIndexes(image)) {
            return image;
        }
        BlockHashes.Builder kept = new BlockHashes.Builder(image.pages().count());
        long dataBytes = 0;
        for (int page : pages(image).toArray()) {
            Optional<Page> index = folder(image.path(), page).readDirect(image.page(page), Pace.NONE);
            if (index.isPresent()) {
                kept.set(page, image.page(page).bytes());
                dataBytes += Blocks.BLOCK
                        * IntStream.range(0, Image.PAGE)
                                .filter(block -> index.get().version(block) != Page.HOLE)
                                .count();
            } else {
                lost.set(page * Image.PAGE, (page + 1) * Image.PAGE);
            }
        }
        return new Image(image.path(), image.attributes(), image.size(), dataBytes, kept.build());
    }

    private int[] suspectPages(Image image) {
        return pages(image)
                .limit(suspect.isEmpty() ? 0 : Long.MAX_VALUE)
                .filter(page -> suspect.contains(folder(image.path(), page).index(image.page(page))))
                .toArray();
    }

    boolean isSuspect(Path index) {
        return suspect.contains(index);
    }

    void rewritten(Path index) {
        suspect.remove(index);
    }

    /** To be told of each failure to read a page. All its indexes may share the damaged block. */
    IOException unreadable(Image image, int page, IOException failure) throws IOException {
        if (failure instanceof WrongContent
                || failure instanceof NoSuchFileException
                || String.valueOf(failure.getMessage()).contains("Input/output error")) {
            PageFolder folder = folder(image.path(), page);
            suspect.add(folder.index(image.page(page)));
            suspect.addAll(Files.exists(folder.path()) ? folder.indexes() : List.of());
        }
        return failure;
    }

    Page read(Image image, int page) throws IOException {
        try {
            return folder(image.path(), page).read(image.page(page));
        } catch (IOException failed) {
            throw unreadable(image, page, failed);
        }
    }

    PageFolder folder(String image, int page) {
        return PageFolder.of(layout.images(), image, page);
    }

    /** Also for an image of zeros: the folder says that the volume has images. */
    void create() throws IOException {
        Durable.createDirectory(layout.images());
    }

    void aboutToWrite(Path index) {
        candidates.add(index);
    }

    void requireRoom(long bytes) throws IOException {
        Failure.requireRoom(layout.folder(), bytes + RESERVE);
    }

    private Stream<Path> indexes(Image image) {
        return pages(image).mapToObj(page -> folder(image.path(), page).index(image.page(page)));
    }

    /** Those with data. */
    private static IntStream pages(Image image) {
        return IntStream.iterate(
                image.pages().nextData(0),
                page -> page >= 0,
                page -> image.pages().nextData(page + 1));
    }

    private void sweep() throws IOException {
        if (!listed) {
            listAll();
        }
        Set<Path> unused = new HashSet<>(candidates);
        if (unused.isEmpty()) {
            return;
        }
        candidates.removeAll(unused);
        // After a failure, all is looked at again.
        listed = false;
        TreeMap<String, Boolean> isSound = new TreeMap<>(SnapshotName.OLDEST_FIRST);
        drafts.get().stream().flatMap(this::indexes).forEach(unused::remove);
        for (Path home : Stream.of(layout.snapshots(), layout.replicas())
                .filter(Files::exists)
                .toList()) {
            for (Path snapshot : FileTree.children(home)) {
                Optional<List<Image>> images = imagesOf(snapshot);
                images.orElse(List.of()).stream().flatMap(this::indexes).forEach(unused::remove);
                String id = snapshot.getFileName().toString();
                if (SnapshotName.isValid(id) && (images.isPresent() || Files.exists(snapshot))) {
                    isSound.merge(id, images.isPresent(), Boolean::logicalOr);
                }
            }
            // A snapshot that was deleted just now must not return after a power cut.
            Durable.sync(home);
        }
        if (!isSound.isEmpty() && !isSound.lastEntry().getValue()) {
            // Rule R12: they may be all that is left of the newest snapshot. They may also be torn, so nothing builds
            // on them.
            suspect.addAll(unused);
            return;
        }
        for (Path index : unused) {
            new IndexFile(index).delete();
            suspect.remove(index);
        }
        for (Path page : unused.stream().map(Path::getParent).distinct().toList()) {
            new PageFolder(page).trim();
        }
        listed = true;
    }

    /** An earlier process may have ended in the middle of a write. */
    private void listAll() throws IOException {
        for (Path image : Files.notExists(layout.images()) ? List.<Path>of() : FileTree.children(layout.images())) {
            for (Path page : FileTree.children(image)) {
                List<Path> indexes = new PageFolder(page).indexes();
                candidates.addAll(indexes.isEmpty() ? List.of(new PageFolder(page).index(BlockHash.HOLE)) : indexes);
            }
        }
        listed = true;
    }

    /** Empty if its manifest is gone or damaged. One that merely cannot be read now ends the sweep: its blocks must stay. */
    private static Optional<List<Image>> imagesOf(Path snapshot) throws IOException {
        try {
            return Optional.of(Stored.open(snapshot).images());
        } catch (NoSuchFileException | InvalidManifest noSnapshot) {
            return Optional.empty();
        }
    }
}
