package dev.holdfast.backup.work;

import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.host.process.JavaProgram;
import dev.holdfast.host.process.Priority;
import dev.holdfast.host.process.SmallJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The node's end of a {@link WorkerMain}. */
public final class WorkerProcess {

    /** Enough for the names of a million files. It takes only what it needs. */
    public static final int HEAP_MIB = 512;

    /** A worker whose input has ended has so long to clean up. */
    public static final Duration ENDS_WITHIN = Duration.ofSeconds(45);

    private static final Duration LOOK_EVERY = Duration.ofMillis(100);
    private static final Duration LAST_LINE_WITHIN = Duration.ofSeconds(10);
    private static final String MAIN = ProofWorker.class.getName();

    private final Process process;
    /** A write to a worker that does not read must not hold up the watching. */
    private final ExecutorService input = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("backup-input").factory());

    private volatile WorkerLine last;

    private WorkerProcess(Process process) {
        this.process = process;
    }

    /**
     * Has the job done, and returns the worker's last line. However it ends, the worker is gone by then.
     *
     * @param reasonToYield asked ten times a second
     */
    static WorkerLine run(WorkerJob job, Consumer<BackupProgress> progress, Supplier<Optional<String>> reasonToYield)
            throws IOException, InterruptedException {
        return run(command(), job, progress, reasonToYield);
    }

    static WorkerLine run(
            List<String> command,
            WorkerJob job,
            Consumer<BackupProgress> progress,
            Supplier<Optional<String>> reasonToYield)
            throws IOException, InterruptedException {
        String line = WorkerJson.line(job);
        WorkerProcess worker = new WorkerProcess(
                Priority.start(new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD)));
        try {
            Thread output = Thread.ofPlatform().daemon().name("backup-output").start(() -> worker.read(progress));
            worker.write(line);
            worker.await(reasonToYield);
            output.join(LAST_LINE_WITHIN);
            return worker.last != null ? worker.last : worker.died(job.node());
        } finally {
            worker.end();
        }
    }

    private void await(Supplier<Optional<String>> reasonToYield) throws InterruptedException {
        Optional<String> told = Optional.empty();
        do {
            if (told.isEmpty()) {
                told = reasonToYield.get();
                told.ifPresent(this::write);
            }
        } while (!process.waitFor(LOOK_EVERY));
    }

    private WorkerLine died(String node) {
        return WorkerLine.failed(
                BackupFailure.Kind.OTHER,
                node,
                "The proof's process on node " + node + " ended with code " + process.exitValue()
                        + " and no result. Check whether the host ran out of memory: journalctl -k");
    }

    private void read(Consumer<BackupProgress> progress) {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String text = lines.readLine(); text != null; text = lines.readLine()) {
                // The JVM may print warnings, too.
                if (text.startsWith("{")) {
                    WorkerLine line = WorkerJson.read(text, WorkerLine.class);
                    if (line.progress() == null) {
                        last = line;
                    } else {
                        progress.accept(line.progress());
                    }
                }
            }
        } catch (IOException cut) {
            // Without a last line the exit code is reported.
        }
    }

    private void write(String line) {
        input.submit(() -> {
            process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
            return null;
        });
    }

    /** Waits without a limit for one that a hung disk keeps alive, so that {@link BackupOrders} counts it. */
    private void end() {
        input.submit(() -> {
            process.getOutputStream().close();
            return null;
        });
        input.shutdown();
        process.onExit()
                .completeOnTimeout(process, ENDS_WITHIN.plusSeconds(5).toMillis(), TimeUnit.MILLISECONDS)
                .join();
        if (process.isAlive()) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.toHandle().destroyForcibly();
            process.onExit().join();
        }
    }

    private static List<String> command() {
        JavaProgram program = JavaProgram.ofThisProcess().withAllJars();
        return List.of(
                "nice",
                "-n",
                "5",
                program.java().toString(),
                "-Xms16m",
                "-Xmx" + HEAP_MIB + "m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "--enable-native-access=ALL-UNNAMED",
                SmallJvm.FORK,
                "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                "-cp",
                program.classPath(),
                MAIN);
    }
}
