package dev.holdfast.storage.directory;

import dev.holdfast.host.file.Names;
import dev.holdfast.storage.manifest.BlockHash;
import dev.holdfast.storage.manifest.BlockIndex;
import dev.holdfast.storage.manifest.BlockSource;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry;
import dev.holdfast.storage.manifest.Entry.RegularFile;
import dev.holdfast.storage.manifest.PartTree;
import dev.holdfast.storage.manifest.Reference;
import dev.holdfast.storage.manifest.Reference.Location;
import dev.holdfast.storage.manifest.WrongContent;
import dev.holdfast.storage.volume.Steps;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/**
 * Builds the stored tree of a snapshot: unchanged parts as hard links, changed ones from blocks of the reference and
 * of the source. What it wrote it reads back and compares with the hashes of the manifest; a linked part was compared
 * when it was written.
 */
final class TreeBuilder {

    private final PartTree tree;
    private final Reference reference;
    private final BlockSource source;
    private final Steps steps;
    /** Of what is being built; made at the first need. */
    private BlockIndex index;
    private List<Entry> entries = List.of();
    private final PendingSync written;
    private final PendingSync directories;
    private Path recentDirectory;
    private final ByteBuffer buffer = ByteBuffer.allocate(Blocks.PART);

    /** @param written gets each part that is written, and may hold those of drafts already */
    TreeBuilder(PartTree tree, Reference reference, BlockSource source, Steps steps, PendingSync written) {
        this.written = written;
        this.directories = new PendingSync(tree.root());
        this.tree = tree;
        this.reference = reference;
        this.source = source;
        this.steps = steps;
    }

    void build(List<Entry> entries) throws IOException {
        this.entries = entries;
        directory(tree.root());
        for (Entry entry : entries) {
            if (entry instanceof RegularFile file) {
                for (int part = file.nextPart(0); part >= 0; part = file.nextPart(part + 1)) {
                    build(file, part);
                }
            }
        }
        steps.reached(Steps.Step.TREE_WRITTEN);
    }

    /** Makes every written part and every name durable. */
    void sync() throws IOException {
        written.sync();
        directories.sync();
        steps.reached(Steps.Step.TREE_SYNCED);
    }

    private void build(RegularFile file, int part) throws IOException {
        Path target = tree.part(file, part);
        directory(target.getParent());
        Optional<Path> same = samePart(file, part);
        if (same.isEmpty() || !link(same.get(), target)) {
            write(file, part, target);
        }
    }

    private Optional<Path> samePart(RegularFile file, int part) {
        Optional<RegularFile> earlier = reference.file(file.path());
        if (earlier.isPresent() && file.partEquals(part, earlier.get(), part)) {
            return Optional.of(reference.tree().part(earlier.get(), part));
        }
        // A renamed file: the part is the same, under another name.
        return reference.locate(file.hashes().at(part * Blocks.PER_PART))
                .filter(at -> at.block() % Blocks.PER_PART == 0)
                .filter(at -> file.partEquals(part, at.file(), at.block() / Blocks.PER_PART))
                .map(at -> at.tree().part(at.file(), at.block() / Blocks.PER_PART));
    }

    private static boolean link(Path existing, Path target) throws IOException {
        try {
            Files.createLink(target, existing);
            return true;
        } catch (FileSystemException e) {
            // A file system allows a limited number of links to one file (65,000 on ext4): copy from here on.
            if (Files.exists(existing) && !Files.exists(target)) {
                return false;
            }
            throw e;
        }
    }

    private void write(RegularFile file, int part, Path target) throws IOException {
        assemble(file, part);
        writeData(file, part, target);
        written.add(target);
        verify(file, part);
        steps.reached(Steps.Step.PART_WRITTEN);
    }

    /** Skips zeros, so that they take no room here either. The file has its whole length all the same. */
    private void writeData(RegularFile file, int part, Path target) throws IOException {
        int first = part * Blocks.PER_PART;
        try (FileChannel channel = FileChannel.open(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            int length = buffer.limit();
            for (int at = 0; at < length; at += Blocks.BLOCK) {
                if (!file.hashes().isZeroBlock(first + at / Blocks.BLOCK)) {
                    writeFully(channel, buffer.slice(at, Math.min(Blocks.BLOCK, length - at)), at);
                }
            }
            if (channel.size() < length) {
                writeFully(channel, ByteBuffer.allocate(1), length - 1);
            }
        }
    }

    private static void writeFully(FileChannel channel, ByteBuffer bytes, long offset) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes, offset + bytes.position());
        }
    }

    private void assemble(RegularFile file, int part) throws IOException {
        buffer.clear();
        int first = part * Blocks.PER_PART;
        int end = Math.min(first + Blocks.PER_PART, file.hashes().count());
        for (int block = first; block < end; block++) {
            BlockHash hash = file.hashes().at(block);
            if (hash.equals(BlockHash.HOLE)) {
                buffer.put(Blocks.ZEROS, 0, Blocks.length(file.size(), block));
                continue;
            }
            Optional<Location> known = reference.locate(hash);
            if (known.isPresent()) {
                copy(known.get(), file, first);
            } else if (index().isFirst(file, block)) {
                source.read(file, block, buffer);
            } else {
                copy(index().find(tree, hash), file, first);
            }
        }
        buffer.flip();
    }

    private BlockIndex index() {
        if (index == null) {
            index = new BlockIndex(entries);
        }
        return index;
    }

    private void copy(Location from, RegularFile file, int first) throws IOException {
        boolean inThisPart = from.tree() == tree && from.file().path().equals(file.path()) && from.block() >= first;
        if (inThisPart) {
            int length = Blocks.length(file.size(), from.block());
            buffer.put(buffer.duplicate().clear().slice((from.block() - first) * Blocks.BLOCK, length));
        } else {
            from.tree().readBlock(from.file(), from.block(), buffer);
        }
    }

    private void verify(RegularFile file, int part) throws IOException {
        tree.readPart(file, part, buffer);
        var digest = Blocks.sha256();
        int first = part * Blocks.PER_PART;
        for (int at = 0; at < buffer.limit(); at += Blocks.BLOCK) {
            int block = first + at / Blocks.BLOCK;
            if (file.hashes().isHole(block)) {
                continue;
            }
            digest.update(buffer.array(), at, Math.min(Blocks.BLOCK, buffer.limit() - at));
            if (!BlockHash.at(digest.digest(), 0).equals(file.hashes().at(block))) {
                throw new WrongContent("'" + Names.readable(file.path()) + "' block " + block + ": its SHA-256 is not the manifest's");
            }
        }
    }

    private void directory(Path directory) throws IOException {
        if (!directory.equals(recentDirectory) && !Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            if (!directory.equals(tree.root())) {
                directory(directory.getParent());
            }
            Files.createDirectory(directory);
            directories.add(directory);
        }
        recentDirectory = directory;
    }
}
