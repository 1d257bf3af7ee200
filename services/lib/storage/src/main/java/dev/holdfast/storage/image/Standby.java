package dev.holdfast.storage.image;

import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.file.Names;
import dev.holdfast.storage.manifest.BlockHash;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry.Image;
import dev.holdfast.storage.manifest.WrongContent;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * An image as a plain file, kept up to date on a node that holds replicas, so that a promotion only renames it. A table says which
 * page the file holds where. A page is marked as unknown there before it is written, so an update may be cut at any moment.
 */
public final class Standby {

    private static final String TABLE = "pages";
    private static final BlockHash UNKNOWN = new BlockHash(-1, -1, -1, -1);

    private final ImageStore store;
    private final Image image;
    private final Path folder;
    private final Path raw;
    private final Path table;

    public Standby(VolumeLayout layout, ImageStore store, Image image) {
        this.store = store;
        this.image = image;
        this.folder = layout.standby().resolve(image.path());
        this.raw = raw(layout, image.path());
        this.table = folder.resolve(TABLE);
    }

    static Path raw(VolumeLayout layout, String image) {
        return layout.standby().resolve(image).resolve("raw");
    }

    /** The id of what the file holds there; empty if the next update writes that page anyway. */
    static Optional<BlockHash> pageIn(VolumeLayout layout, String image, int page) throws IOException {
        try (FileChannel ids = FileChannel.open(raw(layout, image).resolveSibling(TABLE))) {
            ByteBuffer id = ByteBuffer.allocate(Blocks.HASH);
            ids.read(id, (long) page * Blocks.HASH);
            return Optional.of(BlockHash.at(id.array(), 0))
                    .filter(known -> !known.equals(UNKNOWN) && Files.exists(raw(layout, image)));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        }
    }

    /** The room that all of a volume's take. */
    public static long held(VolumeLayout layout) throws IOException {
        long bytes = 0;
        for (Path each : all(layout)) {
            bytes += held(each.resolve("raw"));
        }
        return bytes;
    }

    /** Deletes those of other images. */
    public static void keepOnly(VolumeLayout layout, List<Image> images) throws IOException {
        for (Path each : all(layout)) {
            if (images.stream().noneMatch(image -> each.endsWith(image.path()))) {
                FileTree.delete(each);
            }
        }
    }

    private static List<Path> all(VolumeLayout layout) throws IOException {
        return Files.exists(layout.standby()) ? FileTree.children(layout.standby()) : List.of();
    }

    private static long held(Path file) throws IOException {
        try (FileCalls calls = new FileCalls()) {
            return Files.exists(file)
                    ? calls.status(FileCalls.ABSOLUTE, Names.absolute(file)).held()
                    : 0;
        }
    }

    /** Makes the file equal to the image, durably. */
    public void update(Steps steps) throws IOException {
        if (!Files.exists(table) || !Files.exists(raw) || Files.size(raw) > image.size()) {
            clear();
        }
        byte[] ids = Files.exists(table) ? Files.readAllBytes(table) : new byte[0];
        IntFunction<BlockHash> had =
                page -> page < ids.length / Blocks.HASH ? BlockHash.at(ids, page * Blocks.HASH) : BlockHash.HOLE;
        if (image.dataBytes() > held(raw) + ImageWriter.SYNC_EVERY) {
            store.requireRoom(image.dataBytes() - held(raw));
        }
        note(page -> had.apply(page).equals(image.page(page)) ? image.page(page) : UNKNOWN);
        try (BlockFile file = BlockFile.toWrite(raw);
                ImageReader reader = new ImageReader(store, image)) {
            file.resize(image.size());
            long unsynced = 0;
            for (int page = 0; page < image.pages().count(); page++) {
                if (!had.apply(page).equals(image.page(page))) {
                    unsynced += write(file, reader, page, index(page, had.apply(page)));
                    steps.reached(Steps.Step.PART_WRITTEN);
                }
                if (unsynced >= ImageWriter.SYNC_EVERY) {
                    file.channel().force(false);
                    unsynced = 0;
                }
            }
            file.channel().force(true);
        }
        note(image::page);
    }

    /** Null if it is unknown, or went with its snapshot. */
    private Page index(int page, BlockHash id) throws IOException {
        try {
            return store.folder(image.path(), page).read(id);
        } catch (NoSuchFileException | WrongContent gone) {
            return null;
        }
    }

    private long write(BlockFile file, ImageReader reader, int page, Page before) throws IOException {
        ByteBuffer present = ByteBuffer.allocate(Blocks.BLOCK);
        long written = 0;
        for (int block = page * Image.PAGE; block / Image.PAGE == page && block < Blocks.count(image.size()); block++) {
            long version = reader.pageOf(block).version(block);
            if (before != null && before.version(block) == version) {
                continue;
            }
            ByteBuffer bytes = reader.read(block).limit(Blocks.length(image.size(), block));
            if (version == Page.HOLE) {
                file.discard(block, 1);
            }
            if (version != Page.HOLE || !file.read(block, present).equals(bytes)) {
                file.write(block, bytes);
                written += Blocks.BLOCK;
            }
        }
        return written;
    }

    /** Gives it away, after an {@link #update}. */
    public void moveTo(Path target) throws IOException {
        Files.delete(table);
        Durable.rename(raw, target);
        Durable.sync(folder);
    }

    /** Takes a file that is known to equal the image, except in these blocks. */
    public void adopt(Path file, BitSet changed) throws IOException {
        clear();
        try (BlockFile disk = BlockFile.toWrite(file);
                ImageReader reader = new ImageReader(store, image)) {
            for (int block = changed.nextSetBit(0); block >= 0; block = changed.nextSetBit(block + 1)) {
                disk.write(block, reader.read(block).limit(Blocks.length(image.size(), block)));
                if (reader.pageOf(block).version(block) == Page.HOLE) {
                    disk.discard(block, 1);
                }
            }
        }
        Durable.sync(file);
        Durable.rename(file, raw);
        note(image::page);
    }

    private void clear() throws IOException {
        Durable.createDirectory(folder.getParent());
        FileTree.delete(folder);
        Durable.createDirectory(folder);
    }

    private void note(IntFunction<BlockHash> pages) throws IOException {
        ByteBuffer ids = ByteBuffer.allocate(image.pages().count() * Blocks.HASH);
        IntStream.range(0, image.pages().count())
                .forEach(page -> ids.put(pages.apply(page).bytes()));
        Durable.replace(table, ids.array());
    }
}
