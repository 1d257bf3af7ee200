package dev.holdfast.storage.restore;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.file.Names;
import dev.holdfast.storage.manifest.BlockHash;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry;
import dev.holdfast.storage.manifest.Entry.Directory;
import dev.holdfast.storage.manifest.Entry.HardLink;
import dev.holdfast.storage.manifest.Entry.Pipe;
import dev.holdfast.storage.manifest.Entry.RegularFile;
import dev.holdfast.storage.manifest.Entry.SymbolicLink;
import dev.holdfast.storage.manifest.ManifestFile;
import dev.holdfast.storage.manifest.PartTree;
import dev.holdfast.storage.volume.SnapshotDamaged;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Makes plain files out of a stored snapshot that came from a backup. Unlike {@link Clone} it trusts nothing, checks each block,
 * and deletes each part once it is used, so that it needs the room only once.
 */
public final class Unpacking {

    private static final int OWNER_MAY_ENTER = 0100;

    private final PartTree tree;
    private final LongConsumer done;
    private final ByteBuffer buffer = ByteBuffer.allocate(Blocks.PART);
    private final MessageDigest digest = Blocks.sha256();
    private final RealFolders sources = new RealFolders();
    private final RealFolders destinations = new RealFolders();
    private long bytes;

    /**
     * @param tree the snapshot's {@code tree}, by a path without links; it is used up
     * @param done hears how many bytes are written
     */
    public Unpacking(Path tree, LongConsumer done) {
        this.tree = new PartTree(tree);
        this.done = done;
    }

    /**
     * Makes all files, and finishes the folder.
     *
     * @throws SnapshotDamaged if the manifest or a part is missing or wrong
     */
    public void all(ManifestFile manifest, RestoredFolder into) throws IOException {
        try (FileCalls calls = new FileCalls()) {
            Restoration restoration = new Restoration(calls);
            manifest.forEach(entry -> {
                if (!entry.path().isEmpty()) {
                    make(entry, into, calls, restoration);
                }
            });
            // Folders last: their times change with what is made in them. One that forbids entering waits for its
            // children.
            List<Directory> waiting = new ArrayList<>();
            manifest.forEach(entry -> {
                if (entry instanceof Directory directory) {
                    if (directory.path().isEmpty() || (directory.attributes().mode() & OWNER_MAY_ENTER) == 0) {
                        waiting.add(directory);
                    } else {
                        restoration.give(into.path(entry.path()), into.name(entry.path()), directory.attributes());
                    }
                }
            });
            for (Directory directory : waiting.subList(1, waiting.size()).reversed()) {
                restoration.give(into.path(directory.path()), into.name(directory.path()), directory.attributes());
            }
            into.finish(calls, restoration, waiting.getFirst().attributes());
        }
    }

    /** Writes the data of one file into an empty one. */
    public void one(ManifestFile manifest, ManifestFile.Item item, FileChannel to) throws IOException {
        manifest.forEach(entry -> {
            if (entry instanceof RegularFile file && file.path().equals(item.stored())) {
                write(file, to);
            }
        });
    }

    private void make(Entry entry, RestoredFolder into, FileCalls calls, Restoration restoration) throws IOException {
        Path path = into.path(entry.path());
        String name = into.name(entry.path());
        require(destinations.contains(path), entry, "its parent is not a directory named before it");
        try {
            switch (entry) {
                case Directory _ -> Files.createDirectory(path);
                case RegularFile file -> {
                    try (FileChannel channel =
                            FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                        write(file, channel);
                    }
                    restoration.give(path, name, file.attributes());
                }
                case SymbolicLink link -> {
                    require(!Files.exists(path, NOFOLLOW_LINKS), entry, "named twice");
                    calls.makeLink(name, link.target());
                    restoration.giveToLink(path, name, link.attributes());
                }
                case Entry.Image _ -> throw damaged(entry, "an image is no part of the tree");
                case Pipe pipe -> {
                    require(!Files.exists(path, NOFOLLOW_LINKS), entry, "named twice");
                    calls.makePipe(name);
                    restoration.give(path, name, pipe.attributes());
                }
                case HardLink link -> {
                    Path first = into.path(link.file());
                    require(
                            destinations.contains(first) && Files.isRegularFile(first, NOFOLLOW_LINKS),
                            entry,
                            "it is a link to no file");
                    Files.createLink(path, first);
                }
            }
        } catch (FileAlreadyExistsException twice) {
            throw damaged(entry, "named twice");
        }
    }

    private void write(RegularFile file, FileChannel to) throws IOException {
        for (int part = file.nextPart(0); part >= 0; part = file.nextPart(part + 1)) {
            Path stored = tree.part(file, part);
            if (!sources.contains(stored)
                    || !Files.isRegularFile(stored, NOFOLLOW_LINKS)
                    || Files.size(stored) != Blocks.partLength(file.size(), part)) {
                throw damaged(file, "part " + part + " is missing or has the wrong size");
            }
            tree.readPart(file, part, buffer);
            Files.delete(stored);
            for (int at = 0; at < buffer.limit(); at += Blocks.BLOCK) {
                write(file, part * Blocks.PER_PART + at / Blocks.BLOCK, at, to);
            }
            done.accept(bytes);
        }
        if (to.size() < file.size()) {
            to.write(ByteBuffer.allocate(1), file.size() - 1);
        }
    }

    private void write(RegularFile file, int block, int at, FileChannel to) throws IOException {
        if (file.hashes().isHole(block)) {
            return;
        }
        ByteBuffer data = buffer.slice(at, Blocks.length(file.size(), block));
        bytes += data.remaining();
        digest.update(data.duplicate());
        if (!BlockHash.at(digest.digest(), 0).equals(file.hashes().at(block))) {
            throw damaged(file, "the SHA-256 of block " + block + " is not the manifest's");
        }
        while (!file.hashes().isZeroBlock(block) && data.hasRemaining()) {
            to.write(data, (long) block * Blocks.BLOCK + data.position());
        }
    }

    private static void require(boolean holds, Entry entry, String otherwise) throws SnapshotDamaged {
        if (!holds) {
            throw damaged(entry, otherwise);
        }
    }

    private static SnapshotDamaged damaged(Entry entry, String why) {
        return new SnapshotDamaged("'" + Names.readable(entry.path()) + "': " + why);
    }

    /** Tells whether a name lies in a folder that is reached without a link. Neighbours cost nothing. */
    private static final class RealFolders {
        private Path last;

        boolean contains(Path path) throws IOException {
            Path folder = path.getParent();
            if (!folder.equals(last)) {
                if (!Files.isDirectory(folder, NOFOLLOW_LINKS)
                        || !folder.toRealPath().equals(folder)) {
                    return false;
                }
                last = folder;
            }
            return true;
        }
    }
}
