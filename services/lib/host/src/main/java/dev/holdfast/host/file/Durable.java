package dev.holdfast.host.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.Callable;

/** File operations that are still true after a power cut. */
public final class Durable {

    private static final Set<PosixFilePermission> OWN = PosixFilePermissions.fromString("rwx------");

    private Durable() {}

    /** Syncs a file or a directory: data, size and, for a directory, its names. */
    public static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Several at a time: a journal commits what waits for it together, so this is many times faster than one by one. */
    public static void syncAll(Collection<Path> paths) throws IOException {
        if (paths.size() <= 2) {
            for (Path path : paths) {
                sync(path);
            }
            return;
        }
        try (Workers workers = Workers.waiting()) {
            workers.run(paths.stream()
                    .<Callable<Void>>map(path -> () -> {
                        sync(path);
                        return null;
                    })
                    .toList());
        }
    }

    /** Makes it unless it is there. What guests keep to themselves is in it, so nobody else may look into it. */
    public static Path createDirectory(Path directory) throws IOException {
        return createDirectory(directory, PosixFilePermissions.asFileAttribute(OWN));
    }

    /** Makes it unless it is there, with the modes that are usual here: a guest passes through it to its files. */
    public static Path createOpenDirectory(Path directory) throws IOException {
        return createDirectory(directory, new FileAttribute<?>[0]);
    }

    private static Path createDirectory(Path directory, FileAttribute<?>... attributes) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory.getParent());
            Files.createDirectory(directory, attributes);
            sync(directory.getParent());
        }
        return directory;
    }

    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        sync(to.getParent());
        if (!from.getParent().equals(to.getParent())) {
            sync(from.getParent());
        }
    }

    public static void write(Path file, ByteBuffer bytes) throws IOException {
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        }
    }

    /** Replaces a small file so that a reader, or the next start, sees the old or the new content whole. */
    public static void replace(Path file, byte[] content) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        Files.deleteIfExists(next);
        write(next, ByteBuffer.wrap(content));
        sync(next);
        rename(next, file);
    }
}
