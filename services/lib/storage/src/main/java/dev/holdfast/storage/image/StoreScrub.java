package dev.holdfast.storage.image;

import dev.holdfast.host.file.Durable;
import dev.holdfast.storage.manifest.BlockHash;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry.Image;
import dev.holdfast.storage.manifest.WrongContent;
import dev.holdfast.storage.scrub.DirectFile;
import dev.holdfast.storage.scrub.ScrubProgress;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.Pace;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks one page of an image in the store, for each snapshot that has it. It reads without a lock, while retention may free and
 * reuse any slot. So what looks wrong is read again under the store's lock, and only then counts.
 */
public final class StoreScrub {
    private static final Logger LOG = LoggerFactory.getLogger(StoreScrub.class);

    /** Whether a snapshot names the state of the page that is checked. */
    public interface Named {
        boolean stillIs() throws IOException;
    }

    private final VolumeLayout layout;
    private final ImageStore store;
    private final int page;
    private final Pace pace;
    private final ScrubProgress progress;
    /** Snapshots share most of them. */
    private final BitSet soundSlots = new BitSet();

    public StoreScrub(VolumeLayout layout, ImageStore store, int page, Pace pace, ScrubProgress progress) {
        this.layout = layout;
        this.store = store;
        this.page = page;
        this.pace = pace;
        this.progress = progress;
    }

    /**
     * @param isNewest whether the next snapshot builds on it, and would inherit its damage
     * @return false if its snapshot went meanwhile, so that a later one may have damage that was not looked at
     */
    public boolean check(Image image, Named named, boolean isNewest) throws IOException {
        PageFolder folder = store.folder(image.path(), page);
        Optional<Page> index = folder.readDirect(image.page(page), pace);
        if (index.isPresent() && !image.page(page).equals(BlockHash.HOLE)) {
            mendIndex(new IndexFile(folder.index(image.page(page))), named);
        }
        boolean isSound = true;
        for (int block : index.isEmpty() ? List.of(page * Image.PAGE) : doubtful(folder, index.get())) {
            try (Closeable _ = store.lock()) {
                if (!named.stillIs()) {
                    return false;
                }
                isSound &= heal(image, block, isNewest);
            }
            pace.read(2L * Blocks.BLOCK);
        }
        if (isSound && index.isPresent()) {
            store.rewritten(folder.index(image.page(page)));
        }
        return true;
    }

    private void mendIndex(IndexFile index, Named named) throws IOException {
        if (index.hasBothCopies(pace)) {
            return;
        }
        try (Closeable _ = store.lock()) {
            if (named.stillIs() && index.mend()) {
                LOG.warn("{}: the index {} was damaged, and was healed", layout.guest(), index.path());
                progress.healed();
            }
        } catch (InterruptedIOException ended) {
            throw ended;
        } catch (IOException failed) {
            LOG.warn(
                    "{}: the index {} has only one sound copy: {}",
                    layout.guest(),
                    index.path(),
                    Failure.describe(failed));
        }
    }

    private List<Integer> doubtful(PageFolder folder, Page index) throws IOException {
        List<Integer> blocks = new ArrayList<>();
        try (DirectFile data = DirectFile.open(folder.data(), pace)) {
            for (int block = page * Image.PAGE; block / Image.PAGE == page; block++) {
                if (index.version(block) != Page.HOLE && !soundSlots.get(index.slot(block))) {
                    Optional<ByteBuffer> bytes = data.read(index.slot(block));
                    if (bytes.isPresent() && index.matches(block, bytes.get())) {
                        soundSlots.set(index.slot(block));
                    } else {
                        blocks.add(block);
                    }
                }
            }
        }
        return blocks;
    }

    /** Returns whether the block is sound now. */
    private boolean heal(Image image, int block, boolean isNewest) throws IOException {
        PageFolder folder = store.folder(image.path(), page);
        Page index = folder.readDirect(image.page(page), Pace.NONE).orElse(null);
        if (index != null && folder.readDirect(index, block).isPresent()) {
            return true;
        }
        String where = image.path() + " is damaged near byte " + (long) block * Blocks.BLOCK;
        if (index != null && rewrite(folder, index, block, goodCopy(image.path(), index, block))) {
            LOG.warn("{}: stored {}, and was healed", layout.guest(), where);
            progress.healed();
            return true;
        }
        progress.damaged("its stored " + where);
        if (isNewest) {
            store.unreadable(image, page, new WrongContent(where));
        }
        return false;
    }

    /**
     * The checksum alone proves nothing: all states of a block that ends with its own CRC-32C, as file systems write them, have the
     * same one. So the copy must be of the same version too, which the live disk cannot show.
     */
    private Optional<ByteBuffer> goodCopy(String disk, Page index, int block) throws IOException {
        PageFolder folder = store.folder(disk, page);
        Optional<Path> ofStandby = Standby.pageIn(layout, disk, page).map(folder::index);
        for (Path file : folder.indexes()) {
            Optional<Page> other = new IndexFile(file)
                    .readDirect(Pace.NONE)
                    .filter(each -> each.version(block) == index.version(block));
            if (other.isEmpty()) {
                continue;
            }
            // A snapshot that came whole has slots of its own.
            Optional<ByteBuffer> bytes = folder.readDirect(other.get(), block);
            if (bytes.isEmpty() && ofStandby.equals(Optional.of(file))) {
                bytes = fromStandby(disk, block);
            }
            if (bytes.filter(read -> index.matches(block, read)).isPresent()) {
                return bytes;
            }
        }
        return Optional.empty();
    }

    private Optional<ByteBuffer> fromStandby(String disk, int block) throws IOException {
        try (DirectFile standby = DirectFile.open(Standby.raw(layout, disk), Pace.NONE)) {
            return standby.readPadded(block).map(DirectFile::copyOf);
        }
    }

    private boolean rewrite(PageFolder folder, Page index, int block, Optional<ByteBuffer> good) throws IOException {
        if (good.isEmpty()) {
            return false;
        }
        try (BlockFile data = BlockFile.toWrite(folder.data())) {
            data.write(index.slot(block), good.get());
            Durable.syncAll(List.of(folder.data(), folder.path()));
        } catch (IOException failed) {
            LOG.warn("{}: a stored block was not healed: {}", layout.guest(), Failure.describe(failed));
            return false;
        }
        return folder.readDirect(index, block).isPresent();
    }
}
