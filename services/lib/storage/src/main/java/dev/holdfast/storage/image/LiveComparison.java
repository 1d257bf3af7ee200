package dev.holdfast.storage.image;

import dev.holdfast.core.volume.CopyCheck;
import dev.holdfast.storage.image.RottenBlocks.Place;
import dev.holdfast.storage.image.RottenBlocks.Rot;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry.Image;
import dev.holdfast.storage.scrub.DirectFile;
import dev.holdfast.storage.volume.Pace;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compares live disks with the checksums of a snapshot. It only reads them. One for a volume at a time. */
public final class LiveComparison implements Closeable {
    private static final long UNREADABLE = Long.MIN_VALUE;

    /**
     * A block that differs from a snapshot: the machine wrote it, or it has rotted.
     *
     * @param version of the block in that snapshot
     * @param found the checksum of what the disk held
     */
    public record Difference(String disk, int block, long version, long found) {}

    private final VolumeLayout layout;
    private final ImageStore store;
    private final WrittenBlocks written = new WrittenBlocks();

    /** To be made while no snapshot is being taken. */
    public LiveComparison(VolumeLayout layout, ImageStore store) {
        this.layout = layout;
        this.store = store;
        store.watch(written);
    }

    /** Empty if the index of that page is gone or damaged. */
    public Optional<List<Difference>> compare(Image image, int page, Pace pace) throws IOException {
        Page index = store.folder(image.path(), page)
                .readDirect(image.page(page), pace)
                .orElse(null);
        if (index == null) {
            return Optional.empty();
        }
        List<Difference> differences = new ArrayList<>();
        try (DirectFile live = DirectFile.openLive(layout.live(), image.path(), pace)) {
            int end = Math.min((page + 1) * Image.PAGE, Blocks.count(image.size()));
            long data = -1;
            for (int block = page * Image.PAGE; block < end; block++) {
                data = data < block ? live.nextData(block) : data;
                if ((index.version(block) == Page.HOLE && data > block) || written.contains(image.path(), block)) {
                    continue;
                }
                Optional<ByteBuffer> bytes = live.readPadded(block);
                if (bytes.isEmpty() || !index.matches(block, bytes.get())) {
                    differences.add(new Difference(image.path(), block, index.version(block), sumOf(bytes)));
                }
            }
        }
        return Optional.of(differences);
    }

    private static long sumOf(Optional<ByteBuffer> bytes) {
        return bytes.isEmpty() ? UNREADABLE : Page.checksum(bytes.get());
    }

    /** Whether a snapshot has taken that block from the live disk since this was made. */
    public boolean wasWritten(Difference difference) {
        return written.contains(difference.disk(), difference.block());
    }

    /**
     * Notes a block as rotten that nobody had written when it was compared, unless it has changed since.
     *
     * @param image the disk in the newest snapshot
     * @return the damage, for people
     */
    public Optional<String> confirm(Difference difference, Image image, Pace pace) throws IOException {
        int block = difference.block();
        PageFolder folder = store.folder(image.path(), block / Image.PAGE);
        Optional<Page> index = folder.readDirect(image.page(block / Image.PAGE), pace);
        Place place = new Place(image.path(), block);
        Optional<ByteBuffer> live = read(place, pace);
        if (index.filter(page -> page.version(block) != difference.version()).isPresent()
                || sumOf(live) != difference.found()) {
            return Optional.empty();
        }
        Optional<ByteBuffer> good = index.isEmpty() ? Optional.empty() : folder.readDirect(index.get(), block);
        if (live.isPresent() && good.isEmpty()) {
            store.rotten().addLost(place, difference.version(), live.get());
        } else {
            store.rotten().add(place, live.flatMap(rotten -> good.map(bytes -> new Rot(rotten, bytes))));
        }
        return Optional.of(describe(place));
    }

    /**
     * Forgets the rotten blocks that were overwritten. A write to a part of one takes the rest into the next snapshot, and then no
     * comparison would find it again.
     *
     * @param image the disk in the newest snapshot
     * @return the worst damage that is left
     */
    public Optional<String> review(Image image, Pace pace) throws IOException {
        Optional<String> damage = Optional.empty();
        for (int block : store.rotten().of(image.path()).stream().toArray()) {
            Place place = new Place(image.path(), block);
            Optional<Rot> rot = store.rotten().read(place);
            Optional<ByteBuffer> live = read(place, pace);
            Optional<Page> index =
                    store.folder(image.path(), block / Image.PAGE).readDirect(image.page(block / Image.PAGE), pace);
            boolean wasTaken = rot.isPresent()
                    && index.isPresent()
                    && !index.get().matches(block, rot.get().good());
            if (live.isPresent()
                    && index.isPresent()
                    && store.rotten().isLost(place, index.get().version(block), live.get())) {
                damage = damage.or(() -> Optional.of(describe(place)));
                continue;
            }
            // Zeros that were taken are a trim rather than rot.
            if (rot.isEmpty()
                    || live.isEmpty()
                    || !rot.get().isIn(live.get())
                    || wasTaken && live.get().equals(ImageReader.ZEROS)) {
                store.rotten().remove(place);
            } else if (wasTaken) {
                damage = Optional.of(describe(place) + CopyCheck.SPREAD);
            } else {
                damage = damage.or(() -> Optional.of(describe(place)));
            }
        }
        return damage;
    }

    private Optional<ByteBuffer> read(Place place, Pace pace) throws IOException {
        try (DirectFile live = DirectFile.openLive(layout.live(), place.disk(), pace)) {
            return live.readPadded(place.block()).map(DirectFile::copyOf);
        }
    }

    private static String describe(Place place) {
        return "disk " + place.disk() + " is damaged near byte " + (long) place.block() * Blocks.BLOCK;
    }

    @Override
    public void close() {
        store.watch(null);
    }
}
