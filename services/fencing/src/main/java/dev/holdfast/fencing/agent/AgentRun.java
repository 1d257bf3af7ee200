package dev.holdfast.fencing.agent;

import dev.holdfast.host.process.Priority;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * One run of a fence agent or of its tool, which can hold nothing up (F12). It has a process group of its own. The
 * group is killed when the run ends, when its time is up, when the calling thread is interrupted, and when this
 * process dies.
 *
 * @param input lines for its standard input; none is empty
 * @param environment what it gets beside the environment of this process
 * @param withErrors whether its standard error counts as output
 */
public record AgentRun(
        List<String> command, List<String> input, Map<String, String> environment, boolean withErrors, Duration limit) {

    /** Metadata is the longest that an agent prints: about 10 KB. */
    public static final int MOST_OUTPUT = 256 * 1024;

    /** The group ends itself so much after the limit, should this process stand still. */
    private static final Duration OWN_END = Duration.ofMillis(250);

    private static final Duration TO_DIE = Duration.ofSeconds(1);
    private static final int KILLED = 128 + 9;

    /**
     * Leads the group. Its standard input brings the agent's input up to an empty line, and then stays open: its end
     * is the signal to kill. Half an input starts nothing: plug=12 could arrive as plug=1.
     */
    private static final String LEADER = """
            seconds=$1; shift; input=
            while :; do
              IFS= read -r line || exit 1
              [ -n "$line" ] || break
              input="$input$line
            "
            done
            exec 3<&0
            { read -r line <&3; kill -s KILL -- -$$; } >/dev/null 2>&1 &
            { sleep "$seconds" && kill -s KILL -- -$$; } >/dev/null 2>&1 &
            printf %s "$input" | "$@" 3<&-
            """;

    /**
     * How it ended.
     *
     * @param exit its exit code; empty if its time was up
     * @param output the whole lines among its first {@link #MOST_OUTPUT} bytes; secrets are not masked yet
     */
    public record Ended(OptionalInt exit, String output) {

        public boolean exitedWith(int code) {
            return exit.equals(OptionalInt.of(code));
        }

        @Override
        public String toString() {
            return "exit " + exit;
        }
    }

    public AgentRun {
        command = List.copyOf(command);
        input = List.copyOf(input);
        environment = Map.copyOf(environment);
    }

    /** @throws IOException if no process can be started */
    public Ended run() throws IOException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        long deadline = System.nanoTime() + limit.toNanos();
        Process process = Priority.start(builder());
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        Thread reader;
        boolean inTime;
        try {
            reader = Thread.ofPlatform().daemon().name("fence-output").start(() -> read(process, output));
            write(process.getOutputStream());
            inTime = process.waitFor(limit) && (process.exitValue() != KILLED || System.nanoTime() - deadline < 0);
        } finally {
            killGroup(process);
        }
        reader.join(TO_DIE);
        String text = output.toString(StandardCharsets.UTF_8);
        return new Ended(
                inTime ? OptionalInt.of(process.exitValue()) : OptionalInt.empty(),
                // Half a secret would not be masked.
                inTime && output.size() < MOST_OUTPUT ? text : text.substring(0, text.lastIndexOf('\n') + 1));
    }

    private ProcessBuilder builder() {
        String seconds = String.valueOf(limit.plus(OWN_END).toMillis() / 1000.0);
        List<String> all = new ArrayList<>(List.of("setsid", "/bin/sh", "-c", LEADER, "fence-agent", seconds));
        all.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(all)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .redirectErrorStream(withErrors);
        builder.environment().putAll(Map.of("PYTHONUTF8", "1", "PYTHONWARNINGS", "ignore"));
        builder.environment().putAll(environment);
        return builder;
    }

    private void write(OutputStream to) {
        StringBuilder text = new StringBuilder();
        input.forEach(line -> text.append(line).append('\n'));
        try {
            to.write(text.append('\n').toString().getBytes(StandardCharsets.UTF_8));
            to.flush();
        } catch (IOException ended) {
            // Its exit code tells why.
        }
    }

    /** Reads on when it has enough, so that the agent is not held up. */
    private static void read(Process process, ByteArrayOutputStream output) {
        byte[] some = new byte[8192];
        try (InputStream from = process.getInputStream()) {
            for (int read = from.read(some); read >= 0; read = from.read(some)) {
                output.write(some, 0, Math.min(read, MOST_OUTPUT - output.size()));
            }
        } catch (IOException killed) {
            // What there is of its output is enough.
        }
    }

    /** Agents that use pexpect give snmpset and ssh a session of their own, so descendants are killed one by one too. */
    private static void killGroup(Process process) {
        List<ProcessHandle> descendants =
                process.isAlive() ? process.descendants().toList() : List.of();
        try {
            process.getOutputStream().close();
        } catch (IOException closed) {
            // Closed all the same.
        }
        if (process.isAlive()) {
            awaitEnd(process);
        }
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    private static void awaitEnd(Process process) {
        try {
            process.waitFor(TO_DIE);
        } catch (InterruptedException again) {
            Thread.currentThread().interrupt();
        }
        process.toHandle().destroyForcibly();
    }

    /** Without input and environment, which hold secrets. */
    @Override
    public String toString() {
        return command.getFirst();
    }
}
