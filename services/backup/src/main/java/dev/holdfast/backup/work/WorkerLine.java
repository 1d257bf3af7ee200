package dev.holdfast.backup.work;

import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.message.BackupReport;
import java.time.Instant;

/** One line from a worker: its progress, or how it ended. What it does not say is null. */
public record WorkerLine(BackupProgress progress, Proof proof, BackupFailure failure) {

    public static final WorkerLine SWEPT = new WorkerLine(null, null, null);

    public static WorkerLine at(BackupProgress progress) {
        return new WorkerLine(progress, null, null);
    }

    public static WorkerLine proved(Proof proof) {
        return new WorkerLine(null, proof, null);
    }

    public static WorkerLine failed(BackupFailure.Kind kind, String node, String reason) {
        return new WorkerLine(null, null, new BackupFailure(kind, node, reason, Instant.now()));
    }

    /** What the log is told of a last line. */
    BackupReport report(Assignment assignment) {
        return failure == null ? assignment.proved(proof) : assignment.failed(failure.kind(), failure.reason());
    }
}
