package dev.holdfast.backup.thin;

import dev.holdfast.host.file.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The room on a target's disk, in bytes. The server does not tell it, so nodes read it from the file {@code _space/config}. */
public record Space(long free, long total, Instant at) {

    /** The note always has this length: it can be written over on a full disk, and a server that remembers sizes serves it whole. */
    private static final int NOTE_BYTES = 128;

    /** Measures the disk of the served folder and writes the note. */
    public static Space note(Path served, Instant now) throws IOException {
        FileStore disk = Files.getFileStore(served);
        Space space = new Space(disk.getUsableSpace(), disk.getTotalSpace(), now.truncatedTo(ChronoUnit.SECONDS));
        String json = "{\"free\":" + space.free + ",\"total\":" + space.total + ",\"at\":\"" + space.at + "\"}";
        byte[] text = (json + " ".repeat(NOTE_BYTES - 1 - json.length()) + "\n").getBytes(StandardCharsets.US_ASCII);
        Path note = folder(served).resolve("config");
        try {
            replace(note, text, Ownership.of(served));
        } catch (IOException full) {
            if (!Files.isRegularFile(note, LinkOption.NOFOLLOW_LINKS)) {
                throw full;
            }
            Files.write(note, text, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        }
        return space;
    }

    /** The folder {@code _space}, which is made if it is missing. */
    static Path folder(Path served) throws IOException {
        Path folder = served.resolve("_space");
        if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectory(folder);
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
            Ownership.of(served).give(folder);
        }
        return folder;
    }

    private static void replace(Path note, byte[] text, Ownership owner) throws IOException {
        AtomicFile.replaceSecret(note, text, draft -> {
            Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-r--r--"));
            owner.give(draft);
        });
    }
}
