package dev.holdfast.cluster.security;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Files that only their owner may read. */
final class SecretFile {

    private static final Set<PosixFilePermission> OWNER_FILE = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> OWNER_FOLDER = PosixFilePermissions.fromString("rwx------");

    private SecretFile() {}

    static void makeFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder.toAbsolutePath().getParent());
            Files.createDirectory(folder, PosixFilePermissions.asFileAttribute(OWNER_FOLDER));
        }
    }

    /**
     * At once: a reader sees the old file or the new one, also after a power cut. It is never readable by others, not even for a
     * moment.
     */
    static void replace(Path file, String content) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        // Each writer has its own: the command line may write while the node does.
        Path next = Files.createTempFile(folder, file.getFileName() + ".", ".next", PosixFilePermissions.asFileAttribute(OWNER_FILE));
        try (FileChannel parent = FileChannel.open(folder, StandardOpenOption.READ)) {
            Files.writeString(next, content, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            parent.force(true);
        } finally {
            Files.deleteIfExists(next);
        }
    }
}
