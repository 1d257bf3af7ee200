package dev.holdfast.backup.proof;

import dev.holdfast.backup.Progress;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.guest.GuestSpec;
import java.io.IOException;
import java.nio.file.Path;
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

    /** Copies are restored below that folder, which nothing else uses. */
    public Prover(Path folder, Host host) {}

    /** Ends and deletes whatever an earlier process left. */
    public void sweep() throws IOException {
        throw new UnsupportedOperationException();
    }

    /**
     * Restores, starts, asks and cleans up. Whatever goes wrong is in the receipt.
     *
     * @param present the guest as the log has it: only files of the node that it names are shown to the copy
     * @param backup the id, or its first digits
     * @param older take a backup that is older than that one, if there is any
     */
    public Proof prove(Archive archive, GuestSpec present, String target, String backup, boolean older, Progress progress)
            throws InterruptedException {
        throw new UnsupportedOperationException();
    }
}
