package dev.holdfast.operations.backup;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.remote.RunOptions;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.backup.remote.TargetFile;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.operations.drill.IfStopped;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A target for the time of one command, with a private work folder that is deleted afterwards, also after Ctrl-C. */
public final class BackupTargetAccess implements AutoCloseable {

    /** Work with a target. */
    @FunctionalInterface
    public interface Work<T> {
        T call() throws BackupException, InterruptedException;
    }

    private final Target target;
    private final Path work;
    private final IfStopped atExit;

    private BackupTargetAccess(Target target, Path work) {
        this.target = target;
        this.work = work;
        this.atExit = new IfStopped(() -> FileTree.discard(work));
    }

    /**
     * A target that is installed on a node of this machine. The cluster need not run.
     *
     * @param data the cluster's folder
     * @param name null for the only one
     */
    public static BackupTargetAccess installed(Path data, String name) {
        return of(BackupTargetNodes.in(data).target(name));
    }

    /** The target in a file that a person names. */
    public static BackupTargetAccess ofFile(Path file) {
        try {
            return of(TargetFile.read(file));
        } catch (BackupException mistake) {
            throw Failure.badInput(mistake.getMessage());
        }
    }

    /** Unless the target has options of its own, restic runs at full speed. */
    public static BackupTargetAccess of(Target target) {
        try {
            Target fast = target.options().equals(RunOptions.NODE) ? target.with(RunOptions.PERSON) : target;
            return new BackupTargetAccess(fast, Files.createTempDirectory("holdfast-backup-"));
        } catch (IOException unwritable) {
            throw Failure.failed("cannot make a work folder in " + System.getProperty("java.io.tmpdir") + ": "
                    + Reason.of(unwritable));
        }
    }

    public static Failure failure(BackupException trouble) {
        return Failure.failed(trouble.getMessage());
    }

    public Target target() {
        return target;
    }

    public Path work() {
        return work;
    }

    /** @throws Failure in place of the work's exceptions */
    public <T> T call(Work<T> task) {
        try {
            return task.call();
        } catch (BackupException trouble) {
            throw failure(trouble);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw Failure.failed("interrupted while working with target " + target);
        }
    }

    @Override
    public void close() {
        FileTree.discard(work);
        atExit.close();
    }
}
