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

    private final Path file;
    private final Path lostFile;
    private final String prefix;

    /** Touches no file yet. */
    public FolderNote(Path runFolder, String guest, long epoch) {
        this.file = runFolder.resolve("folders").resolve(guest);
        this.lostFile = runFolder.resolve("lost-folders").resolve(guest);
        this.prefix = epoch + " ";
    }

    /** To be called just before the run begins. */
    public void write(Path folder) {
        try {
            Files.deleteIfExists(file);
            store(file, new FolderCheck(folder).requireReadable());
        } catch (IOException diskFull) {
            // The guest starts all the same, and is watched like one without a note.
        }
    }

    /**
     * For a run that has ended. A file system that is mounted again may have another device number, so only the inode counts.
     *
     * @throws Damage if the run has lost its folder, and another one is in its place
     */
    public void requireNoSubstitute(Path folder) throws IOException {
        Optional<String> lost = read(lostFile);
        if (lost.isPresent() && !inode(lost.get()).equals(inode(new FolderCheck(folder).requireReadable()))) {
            throw new Damage(folder + " is not the folder in which the guest ran");
        }
    }

    Optional<String> read() {
        return read(file);
    }

    /** Notes that the folder with this identity went away under the run. */
    void markLost(String identity) {
        try {
            if (read(lostFile).isEmpty()) {
                store(lostFile, identity);
            }
        } catch (IOException diskFull) {
            // The next check tries again.
        }
    }

    private static String inode(Object identity) {
        return identity.toString().replaceFirst("dev=[^,]*,", "");
    }

    private void store(Path note, Object identity) throws IOException {
        Files.createDirectories(note.toAbsolutePath().getParent());
        AtomicFile.replaceUnsynced(note, prefix + identity);
    }

    private Optional<String> read(Path note) {
        try {
            return Optional.of(Files.readString(note))
                    .filter(text -> text.startsWith(prefix))
                    .map(text -> text.substring(prefix.length()));
        } catch (IOException absent) {
            return Optional.empty();
        }
    }
}
