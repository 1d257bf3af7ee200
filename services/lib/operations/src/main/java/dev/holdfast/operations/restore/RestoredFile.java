package dev.holdfast.operations.restore;

import dev.holdfast.backup.BackupException;
import dev.holdfast.host.file.Durable;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;

/** A file that gets its name only when it is whole. Only its owner can read it, whatever mode it had in the backup. */
public final class RestoredFile {

    private final Path file;
    private final boolean overwrites;

    /** Writes a new file, or throws. */
    @FunctionalInterface
    public interface Writer {
        void write(Path to) throws BackupException, IOException, InterruptedException;
    }

    /** Refuses at once what it would refuse at the end. */
    public RestoredFile(Path file, boolean overwrites) {
        this.file = file.toAbsolutePath();
        this.overwrites = overwrites;
        if (Files.exists(this.file, LinkOption.NOFOLLOW_LINKS)) {
            if (!Files.isRegularFile(this.file, LinkOption.NOFOLLOW_LINKS) && !Files.isSymbolicLink(this.file)) {
                throw Failure.badInput(file + " is no regular file. Name the file to write with --to");
            }
            if (!overwrites) {
                throw exists();
            }
        }
        if (!Files.isDirectory(this.file.getParent())) {
            throw Failure.badInput("the folder " + this.file.getParent() + " does not exist");
        }
    }

    /** A link in its place is replaced, not followed. Returns the size. */
    public long write(Writer writer) throws BackupException, IOException, InterruptedException {
        try (ScratchFolder scratch = new ScratchFolder(file.getParent())) {
            Path whole = scratch.folder().resolve("incomplete");
            writer.write(whole);
            Files.setPosixFilePermissions(whole, PosixFilePermissions.fromString("rw-------"));
            Durable.sync(whole);
            long bytes = Files.size(whole);
            if (overwrites) {
                Files.move(whole, file, StandardCopyOption.ATOMIC_MOVE);
            } else {
                Files.move(whole, file);
            }
            return bytes;
        } catch (FileAlreadyExistsException meanwhile) {
            throw exists();
        }
    }

    private Failure exists() {
        return Failure.badInput(file + " exists. Name another file with --to, or overwrite it with --force");
    }
}
