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
import java.util.function.Consumer;

/** A command of a guest's owner, run on the node: no shell, a limited time, and a limited memory of what it says. */
public final class ShortCommand {

    private static final int MOST_OUTPUT = 4096;

    /** How long the output may stay unread while the command writes nothing. Its end is noticed at once. */
    private static final Duration POLL = Duration.ofMillis(10);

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
        try {
            if (!awaitEnd(process, timeout, output)) {
                return Optional.of(new Failure(-1, name + " took longer than " + timeout.toMillis() + " ms and was killed"));
            }
            if (process.exitValue() == 0) {
                return Optional.empty();
            }
            readAvailable(process.getInputStream(), output);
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

    /**
     * Polls the output, because a blocking read cannot be interrupted. It would hold its thread for as long as any process has the
     * pipe: one that has left the session, or one that hangs on a disk and cannot be killed.
     *
     * @return whether the process ended in time
     */
    private static boolean awaitEnd(Process process, Duration timeout, StringBuilder output) throws InterruptedException {
        long due = System.nanoTime() + timeout.toNanos();
        boolean wrote = false;
        while (!process.waitFor(wrote ? Duration.ZERO : POLL)) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (System.nanoTime() - due >= 0) {
                return false;
            }
            wrote = readAvailable(process.getInputStream(), output);
        }
        return true;
    }

    /** Keeps only the end of the output, and says whether there was any. */
    private static boolean readAvailable(InputStream from, StringBuilder output) {
        try {
            byte[] available = from.readNBytes(from.available());
            output.append(new String(available, StandardCharsets.UTF_8));
            output.delete(0, Math.max(0, output.length() - MOST_OUTPUT));
            return available.length > 0;
        } catch (IOException closed) {
            return false;
        }
    }

    private static String lastLine(StringBuilder output) {
        String text = output.toString().strip();
        return text.isEmpty() ? "" : ": " + text.substring(text.lastIndexOf('\n') + 1);
    }
}
