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
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.storage.volume.ReadableSnapshot;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Makes a backup in the node's process, which ends when its heap is full: nothing that this calls may hold a list of the volume's files,
 * or a whole answer of restic or of the target.
 */
record BackupMaker(NodeConfig config, NodeFolder folder, Map<String, String> nodeAddresses) {

    /** @param held the files of the machine's disks that the replica holds */
    BackupReport make(
            Assignment assignment, ReadableSnapshot replica, List<String> held, Consumer<BackupProgress> progress)
            throws InterruptedException {
        BackupOrder order = assignment.order();
        Archive.Job job = new Archive.Job(
                withoutDisksToCome(assignment.spec(), held),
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

    /** A disk that waits for the machine's next start is not part of what ran. */
    private static GuestSpec withoutDisksToCome(GuestSpec spec, List<String> held) {
        if (spec.machine() == null || held.isEmpty()) {
            return spec;
        }
        List<MachineDisk> disks = spec.machine().disks().stream()
                .filter(disk -> disk.kind() == MachineDisk.Kind.CDROM
                        || held.contains(Path.of(disk.file()).normalize().toString()))
                .toList();
        return spec.with(GuestSpec::machine, spec.machine().with(MachineSpec::disks, disks));
    }
}
