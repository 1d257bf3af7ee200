package dev.holdfast.node.backup;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.TargetFacts;
import dev.holdfast.core.message.BackupReport;
import java.time.Instant;

/** One line from a worker: its progress, or how it ended. What it does not say is null. */
record WorkerLine(BackupProgress progress, Backup backup, TargetFacts target, Proof proof, BackupFailure failure) {

    static final WorkerLine SWEPT = new WorkerLine(null, null, null, null, null);

    static WorkerLine at(BackupProgress progress) {
        return new WorkerLine(progress, null, null, null, null);
    }

    static WorkerLine made(Backup backup, TargetFacts target) {
        return new WorkerLine(null, backup, target, null, null);
    }

    static WorkerLine proved(Proof proof) {
        return new WorkerLine(null, null, null, proof, null);
    }

    static WorkerLine failed(BackupFailure.Kind kind, String node, String reason) {
        return new WorkerLine(null, null, null, null, new BackupFailure(kind, node, reason, Instant.now()));
    }

    /** What the log is told of a last line. */
    BackupReport report(Assignment assignment) {
        if (failure != null) {
            return assignment.failed(failure.kind(), failure.reason());
        }
        return proof == null ? assignment.made(backup, target) : assignment.proved(proof);
    }
}
