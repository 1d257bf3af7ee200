package dev.holdfast.storage.image;

import dev.holdfast.host.file.Durable;
import dev.holdfast.storage.manifest.BlockHash;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry.Image;
import dev.holdfast.storage.scrub.DirectFile;
import dev.holdfast.storage.scrub.ScrubProgress;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.Pace;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a {@link Standby} against the store, and heals it from there. It reads without a lock. It takes the lock only to put one
 * whole block into the page cache, so a promotion waits for no disk on its behalf, and finds each block as it was or healed.
 *
 * @param lock is held by whoever updates or promotes the standby
 */
public record StandbyScrub(VolumeLayout layout, ImageStore store, Lock lock, Pace pace, ScrubProgress progress) {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyScrub.class);

    public void check(String disk, int page) throws IOException {
        int block = page * Image.PAGE;
        while (block / Image.PAGE == page) {
            Optional<BlockHash> id = pageAtRest(disk, page);
            block = id.isEmpty() ? (page + 1) * Image.PAGE : checkFrom(disk, block, id.get());
        }
    }

    /** An update that is under way has marked its pages as unknown. */
    private Optional<BlockHash> pageAtRest(String disk, int page) throws IOException {
        Optional<BlockHash> id = Standby.pageIn(layout, disk, page);
        if (id.isPresent() || Files.notExists(Standby.raw(layout, disk))) {
            return id;
        }
        lock.lock();
        lock.unlock();
        return Standby.pageIn(layout, disk, page);
    }

    /** Returns the block at which an update came between, or else the first of the next page. */
    private int checkFrom(String disk, int first, BlockHash id) throws IOException {
        int end = (first / Image.PAGE + 1) * Image.PAGE;
        // Without its index, the next update writes all of the page.
        Page index = store.folder(disk, first / Image.PAGE).readDirect(id, pace).orElse(null);
        if (index == null) {
            return has(disk, id, first) ? end : first;
        }
        try (DirectFile raw = DirectFile.open(Standby.raw(layout, disk), pace)) {
            long data = -1;
            for (int block = first; block < end; block++) {
                data = data < block ? raw.nextData(block) : data;
                boolean isHole = index.version(block) == Page.HOLE && data > block;
                if (!isHole && !holds(raw, index, block) && !heal(disk, id, index, block)) {
                    return block;
                }
            }
        }
        return end;
    }

    private static boolean holds(DirectFile raw, Page index, int block) throws IOException {
        return raw.readPadded(block)
                .filter(bytes -> index.matches(block, bytes))
                .isPresent();
    }

    /** False if the standby no longer has that page. */
    private boolean heal(String disk, BlockHash id, Page index, int block) throws IOException {
        Optional<ByteBuffer> good = store.folder(disk, block / Image.PAGE).readDirect(index, block);
        Path path = Standby.raw(layout, disk);
        String where = "standby " + disk + " is damaged near byte " + (long) block * Blocks.BLOCK;
        try {
            if (good.isPresent() && write(disk, id, block, good.get())) {
                Durable.sync(path);
                try (DirectFile written = DirectFile.open(path, Pace.NONE)) {
                    if (holds(written, index, block)) {
                        LOG.warn("{}: {}, and was healed", layout.guest(), where);
                        progress.healed();
                        return true;
                    }
                }
            }
        } catch (IOException failed) {
            LOG.warn("{}: {}, and was not healed: {}", layout.guest(), where, Failure.describe(failed));
        }
        if (!has(disk, id, block)) {
            return false;
        }
        progress.damaged("its " + where);
        return true;
    }

    private boolean write(String disk, BlockHash id, int block, ByteBuffer good) throws IOException {
        lock.lock();
        try {
            if (!has(disk, id, block)) {
                return false;
            }
            // The last block of a disk may be short, and the file must not grow beyond it.
            int length = Blocks.BLOCK;
            int inFile = Blocks.length(Files.size(Standby.raw(layout, disk)), block);
            while (length > inFile && good.get(length - 1) == 0) {
                length--;
            }
            try (BlockFile raw = BlockFile.toWrite(Standby.raw(layout, disk))) {
                raw.write(block, good.slice(0, length));
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    private boolean has(String disk, BlockHash id, int block) throws IOException {
        return Standby.pageIn(layout, disk, block / Image.PAGE).equals(Optional.of(id));
    }
}
