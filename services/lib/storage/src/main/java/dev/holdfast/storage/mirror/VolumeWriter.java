package dev.holdfast.storage.mirror;

import dev.holdfast.host.file.Durable;
import dev.holdfast.storage.capture.PinnedFile;
import dev.holdfast.storage.manifest.Blocks;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Applies changes to the files of a live volume. For one thread at a time. */
public final class VolumeWriter implements Closeable {
    private final Path live;
    private final Map<String, FileChannel> files = new HashMap<>();
    private final Set<FileChannel> unsynced = new HashSet<>();
    private final Map<String, BitSet> written = new HashMap<>();

    public VolumeWriter(Path live) {
        this.live = live;
    }

    public void apply(Change change) throws IOException {
        change.noteIn(written);
        switch (change.kind()) {
            case WRITE -> write(fileOf(change), change.data(), change.offset());
            case ZERO -> zero(fileOf(change), change);
            case REPLACE -> replace(Path.of(change.file()), change.data());
            case FLUSH, CUT, PING -> {}
        }
    }

    private FileChannel fileOf(Change change) throws IOException {
        String name = change.file();
        if (!files.containsKey(name)) {
            try (PinnedFile file = PinnedFile.of(live, name)) {
                files.put(name, FileChannel.open(file.path(), StandardOpenOption.READ, StandardOpenOption.WRITE));
            }
        }
        unsynced.add(files.get(name));
        return files.get(name);
    }

    private void zero(FileChannel channel, Change change) throws IOException {
        long end = change.offset() + change.length();
        ByteBuffer present = ByteBuffer.allocate(Blocks.BLOCK);
        try (PinnedFile file = PinnedFile.of(live, change.file())) {
            for (long at = file.punchHole(change.offset(), change.length()); at < end; at += Blocks.BLOCK) {
                ByteBuffer zeros = ByteBuffer.wrap(Blocks.ZEROS, 0, (int) Math.min(Blocks.BLOCK, end - at));
                channel.read(present.clear().limit(zeros.limit()), at);
                if (!present.flip().equals(zeros)) {
                    write(channel, zeros, at);
                }
            }
        }
    }

    private void replace(Path file, ByteBuffer content) throws IOException {
        try (PinnedFile folder = PinnedFile.of(live, Objects.toString(file.getParent(), ""))) {
            Path whole = folder.path().resolve(".mirrored");
            Files.deleteIfExists(whole);
            try (FileChannel channel = FileChannel.open(
                    whole,
                    Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
                write(channel, content, 0);
                channel.force(false);
            }
            Files.setAttribute(
                    whole, "unix:uid", Files.getAttribute(folder.path(), "unix:uid"), LinkOption.NOFOLLOW_LINKS);
            Durable.rename(whole, whole.resolveSibling(file.getFileName()));
        }
    }

    static void write(FileChannel file, ByteBuffer bytes, long offset) throws IOException {
        while (bytes.hasRemaining()) {
            file.write(bytes, offset + bytes.position());
        }
    }

    public void sync() throws IOException {
        for (FileChannel file : unsynced) {
            file.force(false);
        }
        unsynced.clear();
    }

    /** The blocks that it wrote, by file. */
    public Map<String, BitSet> written() {
        return written;
    }

    @Override
    public void close() throws IOException {
        for (FileChannel file : files.values()) {
            file.close();
        }
    }
}
