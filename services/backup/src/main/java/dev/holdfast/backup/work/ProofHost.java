package dev.holdfast.backup.work;

import dev.holdfast.backup.proof.Prover;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.client.GuardListener;
import dev.holdfast.guard.protocol.Reply;
import dev.holdfast.host.lookup.NodeMemory;
import dev.holdfast.host.process.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The node as a proof sees it. To the guard the copy is a helper: killed with the guests, and named in no heartbeat. */
public final class ProofHost implements Prover.Host, AutoCloseable {

    private final String node;
    private final NodeFolder folder;
    private final WorkerJob.Prove job;
    private final Supplier<Optional<String>> nodesReason;
    private volatile String guardsReason;
    private GuardClient guard;

    public ProofHost(String node, NodeFolder folder, WorkerJob.Prove job, Supplier<Optional<String>> nodesReason) {
        this.node = node;
        this.folder = folder;
        this.job = job;
        this.nodesReason = nodesReason;
    }

    @Override
    public String node() {
        return node;
    }

    @Override
    public Path holdfastLib() {
        return Path.of(job.holdfastLib());
    }

    @Override
    public List<String> allowedPrograms() {
        return job.allowedPrograms();
    }

    /** The node's folder and its volumes may be links to other disks. */
    @Override
    public List<Path> privateFolders() {
        List<Path> folders = new ArrayList<>();
        for (Path named : List.of(folder.root().getParent(), folder.root(), folder.volumes())) {
            Path real = real(named);
            if (folders.stream().noneMatch(real::startsWith)) {
                folders.add(real);
            }
        }
        return folders;
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException missing) {
            return path;
        }
    }

    @Override
    public long spareMemory() {
        return Math.max(0, NodeMemory.spare() - job.reservedBytes());
    }

    @Override
    public Optional<String> reasonToYield() {
        return nodesReason.get().or(() -> Optional.ofNullable(guardsReason));
    }

    @Override
    public AutoCloseable entrust(ProcessHandle process) throws IOException {
        Optional<ProcessIdentity> helper = ProcessIdentity.of((int) process.pid());
        if (helper.isEmpty()) {
            // It has ended already, and the proof finds out why.
            return () -> {};
        }
        GuardClient connected = guard();
        if (connected.addHelper(helper.get()) instanceof Answer.Refused<Reply.Done> refused) {
            throw new IOException("the guard of node " + node + " does not take the copy: " + refused.detail());
        }
        return () -> connected.removeHelper(helper.get());
    }

    private synchronized GuardClient guard() throws IOException {
        if (guard == null) {
            guard = GuardClient.connect(folder.run(), "proof", new GuardListener() {
                @Override
                public void expiring(Reply.Expiring news) {
                    guardsReason = "node " + node + " lost its lease";
                }

                @Override
                public void connectionLost(String why) {
                    guardsReason = "the guard of node " + node + " is gone";
                }
            });
        }
        return guard;
    }

    @Override
    public synchronized void close() {
        if (guard != null) {
            guard.close();
        }
    }
}
