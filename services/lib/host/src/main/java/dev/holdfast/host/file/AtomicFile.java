package dev.holdfast.host.file;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Replaces small files so that a reader sees the old content or the new, never a mix and never neither. Several
 * processes may write one file at once: each has a draft of its own.
 */
public final class AtomicFile {

    /** What is done to the draft before it takes the file's place. */
    public interface Preparation {
        void prepare(Path draft) throws IOException;
    }

    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private AtomicFile() {}

    /** Holds after a power cut too. Makes the folder if it is missing. */
    public static void replace(Path file, String content) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        write(file, bytes(content), Durable::sync);
        syncFolderOf(file);
    }

    /** For what a new boot makes void, such as a process id. It does not wait for the disk. */
    public static void replaceUnsynced(Path file, String content) throws IOException {
        write(file, bytes(content), _ -> {});
    }

    /** Holds after a power cut too. Only its owner can read it, at every moment. */
    public static void replaceSecret(Path file, String content) throws IOException {
        replaceSecret(file, bytes(content), _ -> {});
    }

    /** The same, with another owner or mode for the draft once it is written. */
    public static void replaceSecret(Path file, byte[] content, Preparation preparation) throws IOException {
        Preparation synced = draft -> {
            Durable.sync(draft);
            preparation.prepare(draft);
        };
        write(file, content, synced, OWNER_ONLY);
        syncFolderOf(file);
    }

    private static void write(Path file, byte[] content, Preparation preparation, FileAttribute<?>... mode)
            throws IOException {
        Path draft = file.resolveSibling("." + file.getFileName() + "."
                + ProcessHandle.current().pid() + "-" + Thread.currentThread().threadId() + ".next");
        Files.deleteIfExists(draft);
        try {
            // A new file, so that no link in its place is followed.
            Set<StandardOpenOption> fresh = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            try (var out = Channels.newOutputStream(Files.newByteChannel(draft, fresh, mode))) {
                out.write(content);
            }
            preparation.prepare(draft);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Without this a power cut can undo the rename. */
    private static void syncFolderOf(Path file) throws IOException {
        Durable.sync(file.toAbsolutePath().getParent());
    }

    private static byte[] bytes(String content) {
        return content.getBytes(StandardCharsets.UTF_8);
    }
}
