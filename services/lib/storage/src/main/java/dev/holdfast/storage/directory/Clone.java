package dev.holdfast.storage.directory;

import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileCalls;
import dev.holdfast.host.file.Names;
import dev.holdfast.storage.capture.LiveInput;
import dev.holdfast.storage.image.Standby;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry;
import dev.holdfast.storage.manifest.Entry.Directory;
import dev.holdfast.storage.manifest.Entry.HardLink;
import dev.holdfast.storage.manifest.Entry.Pipe;
import dev.holdfast.storage.manifest.Entry.RegularFile;
import dev.holdfast.storage.manifest.Entry.SymbolicLink;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.restore.Restoration;
import dev.holdfast.storage.volume.Failure;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Function;

/**
 * Makes plain files again out of a stored snapshot, which stays as it is. The copying is done by the kernel
 * (copy_file_range), which shares the blocks where the file system can.
 */
final class Clone implements AutoCloseable {

    private final Function<Entry.Image, Standby> standby;
    private final Stored stored;
    private final Path target;
    private final FileCalls calls = new FileCalls();
    private final Restoration restoration = new Restoration(calls);
    private final PendingSync written;

    private Clone(Function<Entry.Image, Standby> standby, Stored stored, Path target) {
        this.standby = standby;
        this.stored = stored;
        this.target = target;
        this.written = new PendingSync(target);
    }

    /**
     * Makes {@code target}, which must not exist, complete and durable. The standby images must be those of the snapshot.
     *
     * @return what of owners and attributes could not be given to its files here; null if all could
     */
    static String make(Function<Entry.Image, Standby> standby, Stored stored, Path target) throws IOException {
        Failure.requireRoom(target.getParent(), stored.manifest().treeBytes());
        try (Clone clone = new Clone(standby, stored, target)) {
            clone.make();
            return clone.restoration.problems();
        }
    }

    private void make() throws IOException {
        List<Entry> entries = stored.manifest().entries();
        for (Entry entry : entries) {
            make(entry, Names.resolve(target, entry.path()));
        }
        written.sync();
        // Children first: a directory's own mode may forbid, and its mtime would change with, what is done in it.
        for (Entry entry : entries.reversed()) {
            if (entry instanceof Directory directory) {
                Path path = Names.resolve(target, directory.path());
                Durable.sync(path);
                restoration.give(path, name(directory), directory.attributes());
            }
        }
        Durable.sync(target.getParent());
    }

    private void make(Entry entry, Path path) throws IOException {
        switch (entry) {
            case Directory directory -> Files.createDirectory(path);
            case RegularFile file -> {
                write(file, path);
                restoration.give(path, name(file), file.attributes());
                written.add(path);
            }
            case Entry.Image image -> {
                standby.apply(image).moveTo(path);
                restoration.give(path, name(image), image.attributes());
                written.add(path);
            }
            case SymbolicLink link -> {
                calls.makeLink(name(link), link.target());
                restoration.giveToLink(path, name(link), link.attributes());
            }
            case Pipe pipe -> {
                calls.makePipe(name(pipe));
                restoration.give(path, name(pipe), pipe.attributes());
            }
            case HardLink link -> Files.createLink(path, Names.resolve(target, link.file()));
        }
    }

    /** As {@link FileCalls} takes it. */
    private String name(Entry entry) {
        return LiveInput.absolute(target) + (entry.path().isEmpty() ? "" : "/" + entry.path());
    }

    private void write(RegularFile file, Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (int part = file.nextPart(0); part >= 0; part = file.nextPart(part + 1)) {
                write(file, part, channel);
            }
            if (channel.size() < file.size()) {
                channel.write(ByteBuffer.allocate(1), file.size() - 1);
            }
        }
    }

    /** Leaves holes where there are only zeros: a disk image takes what is in it. */
    private void write(RegularFile file, int part, FileChannel target) throws IOException {
        int first = part * Blocks.PER_PART;
        int end = Math.min(first + Blocks.PER_PART, file.hashes().count());
        try (FileChannel source = FileChannel.open(stored.tree().part(file, part), StandardOpenOption.READ)) {
            int block = first;
            while (block < end) {
                int from = block;
                while (block < end && !file.hashes().isZeroBlock(block)) {
                    block++;
                }
                copy(source, (from - first) * Blocks.BLOCK, Blocks.lengthUpTo(file.size(), from, block), target,
                        (long) from * Blocks.BLOCK);
                while (block < end && file.hashes().isZeroBlock(block)) {
                    block++;
                }
            }
        }
    }

    private void copy(FileChannel source, long offset, long length, FileChannel target, long to) throws IOException {
        target.position(to);
        for (long copied = 0; copied < length; ) {
            long step = source.transferTo(offset + copied, length - copied, target);
            if (step <= 0) {
                throw new EOFException("a stored part in " + stored.folder() + " is shorter than its manifest says");
            }
            copied += step;
        }
    }

    @Override
    public void close() {
        calls.close();
    }
}
