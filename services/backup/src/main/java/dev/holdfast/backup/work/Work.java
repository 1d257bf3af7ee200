package dev.holdfast.backup.work;

import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.message.BackupReport;
import java.io.IOException;
import java.util.function.Consumer;

/** What is done for an order. */
@FunctionalInterface
public interface Work {

    /**
     * Carries it out and returns the result. It ends soon when the thread is interrupted.
     *
     * @param progress does not block
     */
    BackupReport carryOut(Assignment assignment, Consumer<BackupProgress> progress)
            throws IOException, InterruptedException;
}
