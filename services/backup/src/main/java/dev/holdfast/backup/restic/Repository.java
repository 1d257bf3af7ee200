package dev.holdfast.backup.restic;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.Progress;
import dev.holdfast.backup.remote.Target;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** One restic repository. Each method ends its restic when the thread is interrupted. */
public final class Repository {

    /** What a run of {@code restic backup} counted. Added bytes are those that the repository grew by. */
    public record Summary(String id, long files, long bytes, long added, String remarks) {}

    /** Writes a stream; it throws if the stream is not whole. */
    @FunctionalInterface
    public interface Writer {
        void writeTo(OutputStream stream) throws IOException;
    }

    /**
     * The repository of that name below the target's address.
     *
     * @param work a folder for restic's cache and for files with secrets; it is made with mode 700
     */
    public Repository(Target target, String name, Path work) {}

    /** As {@code restic 0.14.0}. */
    public static String engine() throws BackupException, InterruptedException {
        throw new UnsupportedOperationException();
    }

    public void init() throws BackupException, InterruptedException {
        throw new UnsupportedOperationException();
    }

    /** Oldest first. */
    public List<ResticSnapshot> snapshots() throws BackupException, InterruptedException {
        throw new UnsupportedOperationException();
    }

    /** Runs {@code restic backup} with these flags and paths in that directory. The caller compares the counts. */
    public Summary backup(Path directory, List<String> arguments, Progress progress) throws BackupException, InterruptedException {
        throw new UnsupportedOperationException();
    }

    /** Backs a stream up as one file. It fails unless the writer ends well and restic has counted that length. */
    public Summary backupStream(String file, List<String> flags, long length, Writer writer, Progress progress)
            throws BackupException, InterruptedException {
        throw new UnsupportedOperationException();
    }

    /** Runs {@code restic restore} with these further flags. The expected bytes are for the progress. */
    public void restore(String id, Path folder, List<String> flags, long expectedBytes, Progress progress)
            throws BackupException, InterruptedException {
        throw new UnsupportedOperationException();
    }

    /** Runs {@code restic dump} for one file. */
    public void dump(String id, String path, OutputStream to) throws BackupException, InterruptedException {
        throw new UnsupportedOperationException();
    }

    /** Runs any other command, as {@code ls}, {@code forget}, {@code prune}, {@code check} or {@code unlock}, and hands on its lines. */
    public void run(List<String> arguments, Consumer<String> lines) throws BackupException, InterruptedException {
        throw new UnsupportedOperationException();
    }
}
