package dev.holdfast.backup.remote;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/** Files and folders that only their owner may read. */
final class PrivateFiles {

    private PrivateFiles() {}

    static void makeFolder(Path folder) throws IOException {
        Files.createDirectories(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /** A reader sees the old file or the new one, also after a power cut. */
    static void replace(Path file, byte[] content) throws IOException {
        Path next = Files.createTempFile(file.getParent(), ".", ".next");
        try (FileChannel folder = FileChannel.open(file.getParent(), StandardOpenOption.READ)) {
            Files.write(next, content, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
            folder.force(true);
        } finally {
            Files.deleteIfExists(next);
        }
    }
}
