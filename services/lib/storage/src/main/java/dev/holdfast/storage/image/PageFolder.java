package dev.holdfast.storage.image;

import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.manifest.BlockHash;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.WrongContent;
import dev.holdfast.storage.scrub.DirectFile;
import dev.holdfast.storage.volume.Pace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** The files of one page of one image. */
record PageFolder(Path path) {

    private static final String DATA = "data";

    static PageFolder of(Path images, String image, int page) {
        return new PageFolder(images.resolve(image).resolve(Integer.toString(page)));
    }

    Path data() {
        return path.resolve(DATA);
    }

    Path index(BlockHash id) {
        return path.resolve(HexFormat.of().formatHex(id.bytes()));
    }

    Page read(BlockHash id) throws IOException {
        return id.equals(BlockHash.HOLE) ? new Page() : new IndexFile(index(id)).read();
    }

    /** From the disk itself; empty if it is missing or damaged. */
    Optional<Page> readDirect(BlockHash id, Pace pace) throws IOException {
        return id.equals(BlockHash.HOLE) ? Optional.of(new Page()) : new IndexFile(index(id)).readDirect(pace);
    }

    /** A block of that page from the disk itself; empty if it is damaged. */
    Optional<ByteBuffer> readDirect(Page page, int block) throws IOException {
        if (page.version(block) == Page.HOLE) {
            return Optional.of(ImageReader.ZEROS.duplicate());
        }
        try (DirectFile file = DirectFile.open(data(), Pace.NONE)) {
            return file.read(page.slot(block))
                    .filter(bytes -> page.matches(block, bytes))
                    .map(DirectFile::copyOf);
        }
    }

    List<Path> indexes() throws IOException {
        return FileTree.children(path).stream()
                .filter(file -> !file.endsWith(DATA))
                .map(file -> IndexFile.of(file).path())
                .distinct()
                .toList();
    }

    BitSet usedSlots() throws IOException {
        BitSet used = new BitSet();
        for (Path index : indexes()) {
            try {
                new IndexFile(index).read().addSlotsTo(used);
            } catch (WrongContent | NoSuchFileException damaged) {
                // Nobody can read its blocks any more.
            }
        }
        return used;
    }

    /** Gives the room of all slots back that no index names. */
    void trim() throws IOException {
        BitSet used = Files.isDirectory(path) ? usedSlots() : new BitSet();
        if (used.isEmpty()) {
            FileTree.delete(path);
            return;
        }
        try (BlockFile data = BlockFile.toWrite(data())) {
            data.resize((long) used.length() * Blocks.BLOCK);
            int free = used.nextClearBit(0);
            while (free < used.length()) {
                int end = used.nextSetBit(free);
                data.discard(free, end - free);
                free = used.nextClearBit(end);
            }
        }
    }
}
