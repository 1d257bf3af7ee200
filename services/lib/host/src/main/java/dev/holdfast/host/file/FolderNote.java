package dev.holdfast.host.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The identity of the folder that one run of a guest uses. It is a file, because the run outlives the node's process. If that file
 * cannot be written or read, the next process takes the folder that it finds for the right one.
 */
@NullMarked
public final class FolderNote {

    private final Path folder;
    private final Path file;
    private final String prefix;

    /** Touches no file yet. */
    public FolderNote(Path runFolder, String guest, long epoch) {
        this.folder = runFolder.resolve("folders");
        this.file = folder.resolve(guest);
        this.prefix = epoch + " ";
    }

    /** To be called before the run begins. */
    public void clear() {
        file.toFile().delete();
    }

    /** Returns the identity that was noted for this run. If there is none, the given one is noted and returned. */
    String putIfAbsent(String identity) {
        return read().orElseGet(() -> {
            write(identity);
            return identity;
        });
    }

    private Optional<String> read() {
        try {
            return Optional.of(Files.readString(file))
                    .filter(text -> text.startsWith(prefix))
                    .map(text -> text.substring(prefix.length()));
        } catch (IOException absent) {
            return Optional.empty();
        }
    }

    private void write(String identity) {
        folder.toFile().mkdir();
        try {
            AtomicFile.replaceUnsynced(file, prefix + identity);
        } catch (IOException diskFull) {
            // A full disk must not stop the snapshots.
        }
    }
}
