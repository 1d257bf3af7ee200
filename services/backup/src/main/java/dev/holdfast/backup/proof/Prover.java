package dev.holdfast.backup.proof;

import dev.holdfast.backup.Progress;
import dev.holdfast.backup.archive.BackupSource;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.guest.GuestSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Carries out the proofs of one node, one at a time. */
public final class Prover {

    /** What a proof needs of its node. */
    public interface Host {

        String node();

        /** What <code>${holdfast.lib}</code> stands for. */
        Path holdfastLib();

        /** The only programs that this node runs for guests; null for any. */
        List<String> allowedPrograms();

        /** Folders that no copy may see: the cluster's folder, and the volumes if they lie elsewhere. */
        List<Path> privateFolders();

        /** Bytes of memory that a copy may take. */
        long spareMemory();

        /** Why the proof must end now; empty if it may go on. Asked ten times a second. */
        Optional<String> reasonToYield();

        /** Has the guard end this process together with the guests, until the result is closed. */
        AutoCloseable entrust(ProcessHandle process) throws IOException;
    }

    private static final Duration ASK_EVERY = Duration.ofMillis(100);

    private final Workspace workspace;
    private final Host host;
    private final Settings settings;

    /** Copies are restored below that folder, which nothing else uses. */
    public Prover(Path folder, Host host) {
        this(folder, host, Settings.DEFAULT);
    }

    Prover(Path folder, Host host, Settings settings) {
        this.workspace = new Workspace(folder, host.node());
        this.host = host;
        this.settings = settings;
    }

    /** Ends and deletes whatever an earlier process left. */
    public synchronized void sweep() throws IOException {
        workspace.sweep();
    }

    /**
     * Restores, starts, asks and cleans up. Whatever goes wrong is in the receipt.
     *
     * @param present the guest as the log has it: only files of the node that it names are shown to the copy
     * @param backup the id, or its first digits
     * @param older take a backup that is older than that one, if there is any
     */
    public synchronized Proof prove(
            BackupSource source, GuestSpec present, String target, String backup, boolean older, Progress progress)
            throws InterruptedException {
        Attempt attempt = new Attempt(source, workspace, host, settings, progress);
        Optional<String> reason = host.reasonToYield();
        if (reason.isEmpty()) {
            // A platform thread that outlives the sandbox: the parent-death signal is bound to it.
            Thread worker = Thread.ofPlatform().name("proof").start(() -> attempt.run(present, backup, older));
            try {
                while (reason.isEmpty() && !worker.join(ASK_EVERY)) {
                    reason = host.reasonToYield();
                }
            } finally {
                worker.interrupt();
                awaitEnd(worker);
                // On a thread that nobody interrupts.
                awaitEnd(Thread.ofPlatform().name("proof-removal").start(attempt::cleanUp));
            }
        }
        return attempt.receipt(target, reason.orElse("the proof was interrupted"));
    }

    private static void awaitEnd(Thread thread) {
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException again) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
