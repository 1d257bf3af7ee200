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
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The blocks of live disks that are known to have rotted, each with what it holds and what it should hold. Nothing writes under a
 * running machine, so they stay rotten there. This keeps them out of snapshots.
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

    /**
     * What a block that is kept out should hold. That is known only while the base has the good block's checksum: once the machine has
     * written there, it may mean these very bytes. The base's own bytes may have rotted too.
     */
    Optional<ByteBuffer> goodCopy(String disk, int block, ByteBuffer live, ImageReader base) throws IOException {
        Optional<ByteBuffer> good = notedCopy(disk, block, live);
        return good.isPresent() && base.pageOf(block).matches(block, good.get()) ? good : Optional.empty();
    }

    /** What a block that is kept out held before it became these very bytes. */
    Optional<ByteBuffer> notedCopy(String disk, int block, ByteBuffer live) throws IOException {
        Place place = new Place(disk, block);
        Optional<Rot> rot = keptOut.contains(place) ? read(place) : Optional.empty();
        return rot.filter(noted -> noted.rotten().equals(live)).map(Rot::good);
    }

    /** Whether a block that is kept out is still rotten, although this node has no good copy of it. */
    boolean isLost(String disk, int block, ByteBuffer live, ImageReader base) throws IOException {
        Place place = new Place(disk, block);
        return keptOut.contains(place) && isLost(place, base.pageOf(block).version(block), live);
    }

    boolean isLost(Place place, long version, ByteBuffer live) throws IOException {
        try {
            return Arrays.equals(Files.readAllBytes(file(place)), encode(version, live));
        } catch (NoSuchFileException removed) {
            return false;
        }
    }

    /** Notes a block whose good copy in the store is damaged too. It is known by its version there, and by the checksum of the rot. */
    void addLost(Place place, long version, ByteBuffer rotten) throws IOException {
        add(place, encode(version, rotten));
    }

    private static byte[] encode(long version, ByteBuffer rotten) {
        return ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(version)
                .putInt(Page.checksum(rotten))
                .array();
    }

    /** Whether rot was found in any disk. They share a device, so each may have more, which no scrub has reached. */
    public boolean exist() throws IOException {
        return !places().isEmpty();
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
        add(place, rot.map(RottenBlocks::encode).orElse(new byte[0]));
    }

    private void add(Place place, byte[] content) throws IOException {
        if (Files.notExists(file(place)) && places().size() < MOST) {
            Durable.replace(file(place), content);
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
