package dev.holdfast.backup.thin;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The room on a target's disk, in bytes. The server does not tell it, so nodes read it from the file {@code _space/config}. */
public record Space(long free, long total, Instant at) {

    static final String FOLDER = "_space";

    private static final int NOTE_BYTES = 128;

    /** Measures the disk of the served folder and writes the note. */
    public static Space note(Path served, Instant now) throws IOException {
        FileStore disk = Files.getFileStore(served);
        Space space = new Space(disk.getUsableSpace(), disk.getTotalSpace(), now.truncatedTo(ChronoUnit.SECONDS));
        String json = "{\"free\":" + space.free + ",\"total\":" + space.total + ",\"at\":\"" + space.at + "\"}";
        ServedNote.write(served, FOLDER, json, NOTE_BYTES);
        return space;
    }
}
