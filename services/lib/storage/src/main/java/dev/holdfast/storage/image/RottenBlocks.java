package dev.holdfast.storage.image;

import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The blocks of live disks that are known to have rotted, each with what it holds and what it should hold. Nothing writes under a
 * running machine, so they stay rotten there. This keeps them out of snapshots and standby files.
 */
public final class RottenBlocks {
    /** Each takes 128 KiB. */
    private static final int MOST = 256;

    private static final int SECTOR = 512;
    private static final int SUM = 2 * Blocks.BLOCK;
    private static final Pattern NAME = Pattern.compile("(.+)@(\\d{1,10})");

    record Place(String disk, int block) {}

    record Rot(ByteBuffer rotten, ByteBuffer good) {
        /** The machine may have written to other sectors of the block since. */
        boolean isIn(ByteBuffer live) {
            for (int at = 0; at < Blocks.BLOCK; at += SECTOR) {
                ByteBuffer bad = rotten.slice(at, SECTOR);
                if (!bad.equals(good.slice(at, SECTOR)) && bad.equals(live.slice(at, SECTOR))) {
                    return true;
                }
            }
            return false;
        }
    }

    private final VolumeLayout layout;
    private volatile Set<Place> keptOut = Set.of();

    RottenBlocks(VolumeLayout layout) {
        this.layout = layout;
    }

    /** Until this is closed, a snapshot that reads one of them keeps the good block. Not for what QEMU says was written. */
    public Closeable keepOut() throws IOException {
        keptOut = Set.copyOf(places());
        return () -> keptOut = Set.of();
    }

    /** Only while the base has the good block: once the machine has written there, it may mean these very bytes. */
    boolean keepsOut(String disk, int block, ByteBuffer live, ImageReader base) throws IOException {
        Place place = new Place(disk, block);
        Optional<Rot> rot = keptOut.contains(place) ? read(place) : Optional.empty();
        return rot.isPresent()
                && rot.get().rotten().equals(live)
                && base.holds(block, rot.get().good());
    }

    /** The live volume is another one now. */
    public void clear() throws IOException {
        for (Place place : places()) {
            remove(place);
        }
    }

    BitSet of(String disk) throws IOException {
        BitSet blocks = new BitSet();
        places().stream().filter(place -> place.disk().equals(disk)).forEach(place -> blocks.set(place.block()));
        return blocks;
    }

    List<Place> places() throws IOException {
        return Files.notExists(layout.scrub())
                ? List.of()
                : FileTree.children(layout.scrub()).stream()
                        .map(file -> NAME.matcher(file.getFileName().toString()))
                        .filter(Matcher::matches)
                        .map(name -> new Place(name.group(1), Integer.parseInt(name.group(2))))
                        .toList();
    }

    /** @param rot empty if either content cannot be read */
    void add(Place place, Optional<Rot> rot) throws IOException {
        if (Files.notExists(file(place)) && places().size() < MOST) {
            Durable.replace(file(place), rot.map(RottenBlocks::encode).orElse(new byte[0]));
        }
    }

    private static byte[] encode(Rot rot) {
        ByteBuffer bytes = ByteBuffer.allocate(SUM + Integer.BYTES)
                .put(rot.rotten().duplicate())
                .put(rot.good().duplicate());
        return bytes.putInt(Page.checksum(bytes.slice(0, SUM))).array();
    }

    Optional<Rot> read(Place place) throws IOException {
        try {
            return Optional.of(ByteBuffer.wrap(Files.readAllBytes(file(place))))
                    .filter(bytes -> bytes.limit() == SUM + Integer.BYTES
                            && bytes.getInt(SUM) == Page.checksum(bytes.slice(0, SUM)))
                    .map(bytes -> new Rot(bytes.slice(0, Blocks.BLOCK), bytes.slice(Blocks.BLOCK, Blocks.BLOCK)));
        } catch (NoSuchFileException removed) {
            return Optional.empty();
        }
    }

    void remove(Place place) throws IOException {
        Files.deleteIfExists(file(place));
    }

    private Path file(Place place) {
        return layout.scrub().resolve(place.disk() + "@" + place.block());
    }
}
