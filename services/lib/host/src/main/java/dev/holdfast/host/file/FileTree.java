package dev.holdfast.host.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Folders with all that is in them. No link is followed. */
public final class FileTree {

    private static final Set<PosixFilePermission> OWN = PosixFilePermissions.fromString("rwx------");

    private FileTree() {}

    /** Makes a folder that only its owner may enter, unless it is there. Missing parents get the usual mode. */
    public static void createPrivate(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder.toAbsolutePath().getParent());
            Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(OWN));
        }
    }

    /** What lies directly in a folder, by name. */
    public static List<Path> children(Path folder) throws IOException {
        try (Stream<Path> children = Files.list(folder)) {
            return children.sorted().toList();
        }
    }

    /** The sum of the sizes of its files. What cannot be read is left out. */
    public static long bytes(Path root) throws IOException {
        long[] bytes = {0};
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                bytes[0] += attributes.isRegularFile() ? attributes.size() : 0;
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException cause) {
                return FileVisitResult.CONTINUE;
            }
        });
        return bytes[0];
    }

    /** Deletes it with everything in it, whatever its modes; nothing if it is not there. */
    public static void delete(Path root) throws IOException {
        try {
            Files.walkFileTree(root, new Delete());
        } catch (NoSuchFileException gone) {
            if (Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
                throw gone;
            }
        }
    }

    /** For temporary files: deletes what it can, and leaves the rest. */
    public static void discard(Path root) {
        if (Files.isDirectory(root, LinkOption.NOFOLLOW_LINKS)) {
            try (Stream<Path> children = Files.list(root)) {
                children.forEach(FileTree::discard);
            } catch (IOException | UncheckedIOException unlisted) {
                // What cannot be listed stays.
            }
        }
        root.toFile().delete();
    }

    private static final class Delete extends SimpleFileVisitor<Path> {

        @Override
        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) throws IOException {
            if (!Files.isWritable(directory)) {
                Files.setPosixFilePermissions(directory, OWN);
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            Files.delete(file);
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException cause) throws IOException {
            // A read-only or closed directory of the guest: open it and go in again.
            if (!Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                throw cause;
            }
            Files.setPosixFilePermissions(file, OWN);
            Files.walkFileTree(file, this);
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path directory, IOException failure) throws IOException {
            if (failure != null) {
                throw failure;
            }
            Files.delete(directory);
            return FileVisitResult.CONTINUE;
        }
    }
}
