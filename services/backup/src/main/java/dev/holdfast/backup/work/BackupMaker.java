package dev.holdfast.backup.work;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.backup.remote.TargetFile;
import dev.holdfast.backup.remote.TargetServer;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.backup.TargetFacts;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.storage.volume.ReadableSnapshot;
import java.time.Instant;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Makes a backup in the node's process, which ends when its heap is full: nothing that this calls may hold a list of the volume's files,
 * or a whole answer of restic or of the target.
 */
record BackupMaker(NodeConfig config, NodeFolder folder, Map<String, String> nodeAddresses) {

    BackupReport make(Assignment assignment, ReadableSnapshot replica, Consumer<BackupProgress> progress)
            throws InterruptedException {
        BackupOrder order = assignment.order();
        Archive.Job job = new Archive.Job(
                assignment.spec(),
                config.cluster().name(),
                config.cluster().clusterId(),
                nodeAddresses,
                config.node(),
                assignment.dataAt(replica.snapshot().snapshot(), Instant.now()),
                order.backup(),
                order.thorough());
        try {
            Target target = TargetFile.ofNode(folder, order.target());
            progress.accept(new BackupProgress("asking the target", 0, 0));
            TargetFacts facts = TargetServer.facts(target);
            Backup backup = new Archive(target, assignment.spec().storageName(), WorkerJob.resticWork(folder))
                    .make(replica, job, (step, done, total) -> progress.accept(new BackupProgress(step, done, total)));
            return assignment.made(backup, facts);
        } catch (BackupException failed) {
            return assignment.failed(failed.kind(), failed.getMessage());
        } catch (RuntimeException | StackOverflowError unexpected) {
            return assignment.failed(BackupFailure.Kind.OTHER, Bug.describe(unexpected));
        }
    }
}
