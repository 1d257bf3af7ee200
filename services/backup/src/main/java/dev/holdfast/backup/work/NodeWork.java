package dev.holdfast.backup.work;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.NodeConfig;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.cluster.node.AgentFacts;
import dev.holdfast.cluster.node.DecisionWatch;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.state.ClusterView;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.qemu.command.MachineFiles;
import dev.holdfast.storage.promotion.ExpectedContent;
import dev.holdfast.storage.staging.ProofDataset;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's part of an order: it backs a replica up, or starts the worker for a proof and tells it when to give way. */
public final class NodeWork implements Work {

    private static final Logger LOG = LoggerFactory.getLogger(NodeWork.class);

    private final NodeConfig config;
    private final NodeFolder folder;
    private final AgentFacts facts;
    private final VolumeDriver volumes;
    private final DecisionWatch log;
    private final BooleanSupplier stopping;
    /** A sweep deletes whatever it finds, so it never runs beside a proof. */
    private final Lock proofs = new ReentrantLock();

    public NodeWork(
            NodeConfig config,
            NodeFolder folder,
            AgentFacts facts,
            VolumeDriver volumes,
            DecisionWatch log,
            BooleanSupplier stopping) {
        this.config = config;
        this.folder = folder;
        this.facts = facts;
        this.volumes = volumes;
        this.log = log;
        this.stopping = stopping;
    }

    @Override
    public BackupReport carryOut(Assignment assignment, Consumer<BackupProgress> progress)
            throws IOException, InterruptedException {
        return switch (assignment.order().kind()) {
            case MAKE -> make(assignment, progress);
            case PROVE -> prove(assignment, progress);
        };
    }

    private BackupReport make(Assignment assignment, Consumer<BackupProgress> progress) throws InterruptedException {
        progress.accept(new BackupProgress("opening the replica", 0, 0));
        ReadableSnapshot replica;
        try {
            replica = openNewest(assignment);
        } catch (IOException unreadable) {
            return unreadable(assignment, unreadable);
        }
        try {
            List<String> held = new ExpectedContent(volumes, assignment.spec().storageName())
                    .heldBy(
                            replica.snapshot().id(),
                            MachineFiles.of(assignment.spec().machine()).disks());
            BackupReport report =
                    new BackupMaker(config, folder, nodeAddresses()).make(assignment, replica, held, progress);
            replica.requireIntact();
            return report;
        } catch (IOException takenAway) {
            return unreadable(assignment, takenAway);
        } finally {
            release(assignment, replica);
        }
    }

    /** Retention may delete a replica between the look and the opening, but only when a newer one has arrived. */
    private ReadableSnapshot openNewest(Assignment assignment) throws IOException {
        try {
            return volumes.read(assignment.spec().storageName(), newest(assignment));
        } catch (IOException overtaken) {
            return volumes.read(assignment.spec().storageName(), newest(assignment));
        }
    }

    private String newest(Assignment assignment) throws IOException {
        Snapshot ordered = assignment.order().replica();
        String volume = assignment.spec().storageName();
        List<StoredSnapshot> candidates =
                ordered.owner().equals(config.node()) && config.cluster().isAlone()
                        ? volumes.snapshots(volume)
                        : volumes.replicas(volume);
        return candidates.stream()
                .map(StoredSnapshot::snapshot)
                .filter(held -> !ordered.isAtLeast(held))
                .max(Snapshot.NEWEST_LAST)
                .orElse(ordered)
                .id();
    }

    private BackupReport unreadable(Assignment assignment, IOException cause) {
        return assignment.failed(
                BackupFailure.Kind.SOURCE,
                "Node " + config.node() + " cannot read its replica: " + Failure.describe(cause)
                        + ". See: holdfast replicas " + assignment.guest());
    }

    /** The backup is whole also if this fails. */
    private static void release(Assignment assignment, ReadableSnapshot replica) {
        Thread.interrupted();
        try {
            replica.close();
        } catch (IOException failed) {
            LOG.warn(
                    "Cannot release the replica of {} after its backup: {}",
                    assignment.guest(),
                    Failure.describe(failed));
        }
    }

    /** The log knows of nodes that were added or moved since this one started. */
    private Map<String, String> nodeAddresses() {
        ClusterConfig cluster = config.cluster();
        Map<String, String> addresses = new TreeMap<>();
        cluster.nodes().forEach(node -> addresses.put(node, cluster.addressOf(node)));
        log.cluster().map(ClusterView::settings).ifPresent(settings -> {
            settings.nonVoters().stream()
                    .filter(added -> added.address() != null)
                    .forEach(added -> addresses.put(added.name(), added.address()));
            addresses.putAll(settings.addresses());
        });
        return addresses;
    }

    private BackupReport prove(Assignment assignment, Consumer<BackupProgress> progress)
            throws IOException, InterruptedException {
        proofs.lockInterruptibly();
        try {
            YieldRule rule = new YieldRule(config.node(), log.guests().values());
            if (dataset().isPresent()) {
                sweep();
                dataset().get().create();
            }
            return WorkerProcess.run(
                            job(WorkerJob.Spec.of(assignment.spec()), assignment.order()),
                            progress,
                            () -> rule.reason(log.guests().values(), isStopping()))
                    .report(assignment);
        } finally {
            // A worker that was killed has not cleaned up.
            Thread.interrupted();
            sweep();
            proofs.unlock();
        }
    }

    private Optional<ProofDataset> dataset() {
        return config.cluster().datasetOf(config.node()).map(root -> new ProofDataset(root, WorkerJob.proofs(folder)));
    }

    private boolean isStopping() {
        NodeState own = log.nodes().get(config.node());
        return own != null && own.shutdown() != null || stopping.getAsBoolean();
    }

    private WorkerJob job(WorkerJob.Spec spec, BackupOrder order) {
        long reserved = SpareMemory.reserved(config.node(), log.guests().values());
        WorkerJob.Prove prove = new WorkerJob.Prove(
                reserved, facts.holdfastLib().toAbsolutePath().toString(), facts.allowedPrograms());
        return new WorkerJob(folder.root().toString(), config.node(), spec, order, prove);
    }

    /** Ends and deletes what is left of proofs. It starts no worker if nothing is. */
    public void sweep() {
        proofs.lock();
        try {
            if (hasEntries(WorkerJob.proofs(folder))) {
                BackupFailure failure = WorkerProcess.run(job(null, null), _ -> {}, Optional::empty)
                        .failure();
                if (failure != null) {
                    LOG.warn("Cannot remove what is left of a proof: {}", failure.reason());
                }
            }
            if (dataset().isPresent()) {
                dataset().get().destroy();
            }
        } catch (IOException | RuntimeException failed) {
            LOG.warn("Cannot remove what is left of a proof: {}", Failure.describe(failed));
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
        } finally {
            proofs.unlock();
        }
    }

    private static boolean hasEntries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.findAny().isPresent();
        } catch (NoSuchFileException none) {
            return false;
        }
    }
}
