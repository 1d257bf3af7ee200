package dev.holdfast.backup.thin;

import dev.holdfast.host.file.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/** A small file {@code FOLDER/config} that the target writes and the nodes read. A server for restic serves no other name. */
public final class ServedNote {

    private ServedNote() {}

    /** A note always has the same length: it can be written over on a full disk, and a server that remembers sizes serves it whole. */
    public static void write(Path served, String folder, String json, int bytes) throws IOException {
        byte[] text = (json + " ".repeat(bytes - 1 - json.length()) + "\n").getBytes(StandardCharsets.US_ASCII);
        Path note = folder(served, folder).resolve("config");
        try {
            Ownership owner = Ownership.of(served);
            AtomicFile.replaceSecret(note, text, draft -> {
                Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-r--r--"));
                owner.give(draft);
            });
        } catch (IOException full) {
            if (!Files.isRegularFile(note, LinkOption.NOFOLLOW_LINKS)) {
                throw full;
            }
            Files.write(note, text, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        }
    }

    /** It is made if it is missing. */
    static Path folder(Path served, String name) throws IOException {
        Path folder = served.resolve(name);
        if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectory(folder);
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
            Ownership.of(served).give(folder);
        }
        return folder;
    }
}
