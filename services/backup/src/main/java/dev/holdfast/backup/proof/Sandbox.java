package dev.holdfast.backup.proof;

import dev.holdfast.host.process.Markers;
import dev.holdfast.host.process.ParentBound;
import dev.holdfast.host.process.Priority;
import dev.holdfast.host.process.ProcessEntry;
import dev.holdfast.host.process.ProcessTable;
import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** A running sandbox. The kernel ends it when the thread that made it ends. */
final class Sandbox implements AutoCloseable {

    private static final int LONGEST_LINE = 2 * Starter.MOST_OUTPUT;
    private static final int MOST_LINES_WAITING = 64;

    private final Process process;
    private final BlockingQueue<String> lines = new ArrayBlockingQueue<>(MOST_LINES_WAITING);
    private final Thread reader;

    Sandbox(SandboxCommand command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(ParentBound.detect().wrap(command.arguments()))
                .directory(new File("/"))
                .redirectErrorStream(true);
        Map<String, String> environment = builder.environment();
        String language = environment.getOrDefault("LC_ALL", environment.getOrDefault("LANG", "C.UTF-8"));
        environment.clear();
        environment.putAll(Map.of(
                "PATH",
                command.settings().toolPath(),
                "LANG",
                language,
                Markers.PROOF,
                command.workspace().marker()));
        process = Priority.start(builder);
        reader = Thread.ofPlatform().daemon().name("proof-output").start(this::read);
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    /** The processes in it, the outermost first. */
    List<ProcessEntry> processes() {
        return ProcessTable.read().descendantsOf((int) process.pid());
    }

    /** Its next line; empty if none came in that time. */
    Optional<String> next(Duration within) throws InterruptedException {
        return Optional.ofNullable(lines.poll(within.toNanos(), TimeUnit.NANOSECONDS));
    }

    /** Whether no line will come any more. */
    boolean hasEnded() {
        return !reader.isAlive() && lines.isEmpty();
    }

    /** Lets it go on after {@link SandboxCommand#WAITS}. */
    void release(CopyUser user) throws IOException, NotProven {
        if (user.shifted()) {
            try {
                List<ProcessEntry> inside = processes();
                user.map(inside.isEmpty() ? 0 : inside.getLast().pid());
            } catch (IOException refused) {
                throw new NotProven("this node cannot give the copy a user of its own (" + refused.getMessage()
                        + "): run the node outside an unprivileged container");
            }
        }
        process.getOutputStream().write('\n');
        process.getOutputStream().flush();
    }

    @Override
    public void close() {
        end();
    }

    /** Kills everything in it. */
    void end() {
        // Looked for first: once the outermost has ended, they are nobody's descendants.
        List<ProcessEntry> inside = process.isAlive() ? processes() : List.of();
        inside.forEach(entry -> entry.identity().kill());
        // Given a moment, bubblewrap reaps its child, which would otherwise stay a zombie where nobody else does.
        if (!inside.isEmpty()) {
            process.onExit().completeOnTimeout(process, 1, TimeUnit.SECONDS).join();
        }
        process.destroyForcibly();
        reader.interrupt();
    }

    private void read() {
        StringBuilder line = new StringBuilder();
        try (Reader text = process.inputReader(StandardCharsets.UTF_8)) {
            for (int read = text.read(); read >= 0; read = text.read()) {
                if (read == '\n') {
                    lines.put(line.toString());
                    line.setLength(0);
                } else if (line.length() < LONGEST_LINE) {
                    line.append((char) read);
                }
            }
        } catch (IOException | InterruptedException closed) {
            // Nobody waits for more.
        }
    }
}
