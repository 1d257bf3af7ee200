package dev.holdfast.host.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The identity of the folder in which one run of a guest was started. It is a file, because the run outlives the node's process. A run
 * that release 0.4 has started has none.
 */
@NullMarked
public final class FolderNote {

    private final Path notes;
    private final Path file;
    private final String prefix;

    /** Touches no file yet. */
    public FolderNote(Path runFolder, String guest, long epoch) {
        this.notes = runFolder.resolve("folders");
        this.file = notes.resolve(guest);
        this.prefix = epoch + " ";
    }

    /** To be called just before the run begins. */
    public void write(Path folder) {
        try {
            Files.deleteIfExists(file);
            Object identity = new FolderCheck(folder).requireReadable();
            Files.createDirectories(notes);
            AtomicFile.replaceUnsynced(file, prefix + identity);
        } catch (IOException diskFull) {
            // The guest starts all the same, and is watched like one without a note.
        }
    }

    Optional<String> read() {
        try {
            return Optional.of(Files.readString(file))
                    .filter(text -> text.startsWith(prefix))
                    .map(text -> text.substring(prefix.length()));
        } catch (IOException absent) {
            return Optional.empty();
        }
    }
}
