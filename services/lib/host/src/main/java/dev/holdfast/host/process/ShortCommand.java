package dev.holdfast.host.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A command of a guest's owner, run on the node: no shell, a limited time, and a limited memory of what it says. */
public final class ShortCommand {

    private static final int MOST_OUTPUT = 4096;

    /** What it started outside its session is not waited for longer than that. */
    private static final Duration LAST_WORDS = Duration.ofSeconds(1);

    /** With a session of its own, it can be ended with all that it started, also what it left behind. */
    private static final boolean OWN_SESSION =
            List.of("/usr/bin/setsid", "/bin/setsid").stream().anyMatch(tool -> Files.isExecutable(Path.of(tool)));

    /**
     * Why a command failed.
     *
     * @param status its exit status; {@link #NOT_FOUND} also if it could not be started, and -1 if it was killed
     */
    public record Failure(int status, String reason) {

        /** As shells, setsid and setpriv end when they find the program and cannot execute it. */
        public static final int NOT_EXECUTABLE = 126;

        /** As they end when they do not find it. */
        public static final int NOT_FOUND = 127;
    }

    private ShortCommand() {}

    /**
     * Runs it to its end, or kills it; what it started ends with it in any case.
     *
     * @param name what it is called in the reason
     * @param account whom it runs as; null for this process's own
     * @return why it failed, with the last line that it wrote; empty if it ended with status 0
     */
    public static Optional<String> run(
            String name, Account account, List<String> command, Map<String, String> environment, Duration timeout) {
        return failure(name, account, command, environment, timeout, _ -> {}).map(Failure::reason);
    }

    /**
     * As {@link #run}, with the exit status.
     *
     * @param started gets its process
     */
    public static Optional<Failure> failure(
            String name, Account account, List<String> command, Map<String, String> environment, Duration timeout,
            Consumer<Process> started) {
        ProcessBuilder builder = new ProcessBuilder(wrapped(account, command)).redirectErrorStream(true);
        GuestSecrets secrets = new GuestSecrets();
        Process process;
        try {
            builder.environment().putAll(secrets.environment(environment));
            process = Priority.start(builder);
            started.accept(process);
            process.getOutputStream().close();
        } catch (IOException notStarted) {
            return Optional.of(new Failure(Failure.NOT_FOUND, name + " cannot be run: " + notStarted.getMessage()));
        }
        StringBuilder output = new StringBuilder();
        Thread reader = Thread.ofVirtual().start(() -> read(process.getInputStream(), output));
        try {
            if (!process.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                return Optional.of(new Failure(-1, name + " took longer than " + timeout.toMillis() + " ms and was killed"));
            }
            if (process.exitValue() == 0) {
                return Optional.empty();
            }
            // Its output ends when nobody has the pipe any more.
            endSession(process);
            reader.join(LAST_WORDS);
            int status = process.exitValue();
            return Optional.of(new Failure(status, name + " ended with status " + status + secrets.masked(lastLine(output))));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.of(new Failure(-1, name + " was interrupted"));
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            endSession(process);
        }
    }

    private static void endSession(Process process) {
        if (OWN_SESSION) {
            NativeCalls.killGroup(process.pid());
        }
    }

    private static List<String> wrapped(Account account, List<String> command) {
        List<String> wrapped = new ArrayList<>();
        if (account != null) {
            wrapped.add("setpriv");
            wrapped.addAll(account.options());
            wrapped.add("--");
        }
        if (OWN_SESSION) {
            wrapped.add("setsid");
        }
        wrapped.addAll(command);
        return wrapped;
    }

    /** Reads on when it has enough, so that nobody who writes is held up. */
    private static void read(InputStream from, StringBuilder output) {
        byte[] some = new byte[MOST_OUTPUT];
        try (from) {
            for (int read = from.read(some); read >= 0; read = from.read(some)) {
                synchronized (output) {
                    output.append(new String(some, 0, read, StandardCharsets.UTF_8));
                    output.delete(0, Math.max(0, output.length() - MOST_OUTPUT));
                }
            }
        } catch (IOException gone) {
            // It was killed; what there is of its output is enough.
        }
    }

    private static String lastLine(StringBuilder output) {
        synchronized (output) {
            String text = output.toString().strip();
            return text.isEmpty() ? "" : ": " + text.substring(text.lastIndexOf('\n') + 1);
        }
    }
}
