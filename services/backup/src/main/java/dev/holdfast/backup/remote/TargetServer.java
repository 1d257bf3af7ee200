package dev.holdfast.backup.remote;

import dev.holdfast.backup.BackupException;
import dev.holdfast.core.backup.TargetFacts;

/** What a target says outside its repositories. */
public final class TargetServer {

    private TargetServer() {}

    /** Whether it refuses to delete, and how much room it has. Changes nothing, and starts no restic. */
    public static TargetFacts facts(Target target) throws BackupException, InterruptedException {
        throw new UnsupportedOperationException();
    }
}
