package dev.holdfast.node.backup;

import dev.holdfast.backup.work.ProofWorker;
import java.io.IOException;

/** The name by which a running node of an earlier release starts {@link ProofWorker} after an update. */
public final class WorkerMain {

    private WorkerMain() {}

    public static void main(String[] args) throws IOException {
        ProofWorker.main(args);
    }
}
