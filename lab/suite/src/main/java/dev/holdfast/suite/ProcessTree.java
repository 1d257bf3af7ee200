package dev.holdfast.suite;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/**
 * A process and all that it starts. Nodes detach from their parents, so they are known by a variable in their environment. Nothing
 * of it is left when this is closed or the suite is interrupted: a cluster that lived on would starve the next one.
 */
final class ProcessTree implements AutoCloseable {

    /** The suite itself got a signal. */
    static final class Interrupted extends RuntimeException {}

    /** A test's JVM stops its nodes and unmounts its pools when it is asked to end. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(50);

    /** In the name, not the value: a unit may run a suite of its own. */
    private final String mark = "SUITE_RUN_" + UUID.randomUUID().toString().replace("-", "");

    private final Thread onInterruption;

    ProcessTree(Runnable whenInterrupted) {
        onInterruption = new Thread(() -> {
            whenInterrupted.run();
            endAll();
        });
    }

    Process start(ProcessBuilder builder) throws IOException {
        builder.environment().put(mark, "1");
        Runtime.getRuntime().addShutdownHook(onInterruption);
        return builder.start();
    }

    /** @throws Interrupted if that is why the process ended, so that the run gets no result */
    @Override
    public void close() {
        endAll();
        try {
            Runtime.getRuntime().removeShutdownHook(onInterruption);
        } catch (IllegalStateException shuttingDown) {
            throw new Interrupted();
        }
    }

    private void endAll() {
        members().forEach(ProcessHandle::destroy);
        awaitNone(() -> {});
        awaitNone(() -> members().forEach(ProcessHandle::destroyForcibly));
    }

    private void awaitNone(Runnable meanwhile) {
        long deadline = System.nanoTime() + GRACE.toNanos();
        while (!members().isEmpty() && System.nanoTime() < deadline) {
            meanwhile.run();
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
        }
    }

    private List<ProcessHandle> members() {
        return ProcessHandle.allProcesses().filter(this::isMarked).toList();
    }

    private boolean isMarked(ProcessHandle process) {
        try {
            byte[] environment = Files.readAllBytes(Path.of("/proc", String.valueOf(process.pid()), "environ"));
            return new String(environment, StandardCharsets.ISO_8859_1).contains(mark + "=");
        } catch (IOException endedOrForeign) {
            return false;
        }
    }
}
