package dev.holdfast.backup.work;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.backup.proof.Prover;
import dev.holdfast.backup.remote.TargetFile;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.storage.volume.Failure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The process that carries out one proof. The first line of its input is a {@link WorkerJob}, a further line is a reason for it to
 * give way, and the end of its input cancels the work. It prints {@link WorkerLine}s. Running nodes use the name of this class.
 */
public final class ProofWorker {

    private static final Duration PROGRESS_EVERY = Duration.ofMillis(500);

    private final WorkerJob job;
    private final NodeFolder folder;
    private volatile BackupProgress progress;
    private volatile String reasonToYield;

    private ProofWorker(WorkerJob job) {
        this.job = job;
        this.folder = new NodeFolder(Path.of(job.folder()));
    }

    public static void main(String[] args) throws IOException {
        dieFirstWithoutMemory();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        ProofWorker worker = new ProofWorker(WorkerJson.read(input.readLine(), WorkerJob.class));
        Thread main = Thread.currentThread();
        Thread.ofPlatform().daemon().name("input").start(() -> worker.listen(input, main));
        Thread.ofPlatform().daemon().name("progress").start(worker::printProgress);
        print(worker.result());
        halt();
    }

    /** It inherits the node's protection, and would pass it on to restic and to the copy. */
    private static void dieFirstWithoutMemory() {
        try {
            Files.writeString(Path.of("/proc/self/oom_score_adj"), "1000");
        } catch (IOException notAllowed) {
            // The work can be done without it.
        }
    }

    private WorkerLine result() {
        try {
            return work();
        } catch (BackupException failed) {
            return WorkerLine.failed(failed.kind(), job.node(), failed.getMessage());
        } catch (InterruptedException cancelled) {
            return failed("The work was cancelled.");
        } catch (IOException failed) {
            return failed(Failure.describe(failed));
        } catch (OutOfMemoryError full) {
            return failed("The volume has too many files: their names need more than " + WorkerProcess.HEAP_MIB
                    + " MiB of memory.");
        } catch (RuntimeException | LinkageError | StackOverflowError unexpected) {
            return failed(Bug.describe(unexpected));
        }
    }

    private WorkerLine failed(String reason) {
        return WorkerLine.failed(BackupFailure.Kind.OTHER, job.node(), reason);
    }

    private WorkerLine work() throws BackupException, IOException, InterruptedException {
        try (ProofHost host =
                new ProofHost(job.node(), folder, job.prove(), () -> Optional.ofNullable(reasonToYield))) {
            Prover prover = new Prover(WorkerJob.proofs(folder), host);
            prover.sweep();
            BackupOrder order = job.order();
            if (order == null) {
                return WorkerLine.SWEPT;
            }
            GuestSpec spec = job.spec().parsed();
            Archive archive = new Archive(
                    TargetFile.ofNode(folder, order.target()), spec.storageName(), WorkerJob.resticWork(folder));
            return WorkerLine.proved(
                    prover.prove(archive, spec, order.target(), order.backup(), order.thorough(), this::at));
        }
    }

    private void at(String step, long done, long total) {
        progress = new BackupProgress(step, done, total);
    }

    private void printProgress() {
        BackupProgress printed = null;
        try {
            while (true) {
                BackupProgress present = progress;
                if (present != null && !present.equals(printed)) {
                    print(WorkerLine.at(present));
                    printed = present;
                }
                Thread.sleep(PROGRESS_EVERY);
            }
        } catch (IOException | InterruptedException ended) {
            // The node ends work that shows no progress.
        }
    }

    private static void print(WorkerLine line) throws IOException {
        System.out.writeBytes((WorkerJson.line(line) + "\n").getBytes(StandardCharsets.UTF_8));
        System.out.flush();
    }

    /** The input also ends when the node dies. */
    private void listen(BufferedReader input, Thread main) {
        try {
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                reasonToYield = line;
            }
        } catch (IOException broken) {
            // As good as its end.
        }
        main.interrupt();
        CompletableFuture.delayedExecutor(WorkerProcess.ENDS_WITHIN.toMillis(), TimeUnit.MILLISECONDS)
                .execute(ProofWorker::halt);
    }

    private static void halt() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        Runtime.getRuntime().halt(0);
    }
}
