package dev.holdfast.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.host.process.JavaProgram;
import dev.holdfast.host.process.Priority;
import java.io.IOException;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * Sends each message from a short-lived JVM. The node's own JVM cannot do it: it resolves names from its hosts file
 * only, so it would find no mail server. A process can also be killed when its time is up, wherever it waits. And
 * the mail library keeps a server's answer in memory without a limit, while a node ends when its heap is full.
 */
public final class SenderProcess implements Sender {

    /** A running node starts it by this name after an update. */
    private static final String MAIN = AlertSender.class.getName();

    /** The process ends by itself so much later than it is killed. */
    private static final Duration ORPHAN_GRACE = Duration.ofSeconds(5);

    private final NodeFolder node;

    public SenderProcess(NodeFolder node) {
        this.node = node;
    }

    @Override
    public Outcome send(Channel channel, Alert alert, Duration within) throws InterruptedException {
        Process process;
        try {
            process = Priority.start(new ProcessBuilder(command(channel, within.plus(ORPHAN_GRACE)))
                    .redirectError(ProcessBuilder.Redirect.DISCARD));
        } catch (IOException cannot) {
            return Outcome.failed(channel, "cannot start the sender: " + cannot.getMessage());
        }
        try {
            Thread.startVirtualThread(() -> write(alert, process));
            if (!process.waitFor(within)) {
                return Outcome.failed(channel, "no answer in time. Check the server's address and the firewall");
            }
            return process.inputReader(UTF_8)
                    .lines()
                    .flatMap(line -> outcome(line).stream())
                    .findFirst()
                    .orElseGet(() -> Outcome.failed(channel, "the sender ended with code " + process.exitValue()));
        } finally {
            process.destroyForcibly();
        }
    }

    private static void write(Alert alert, Process process) {
        try (Writer input = process.outputWriter(UTF_8)) {
            input(alert).store(input, null);
        } catch (IOException ended) {
            // Its exit code tells why.
        }
    }

    /** The JVM may print warnings, too. */
    private static Optional<Outcome> outcome(String line) {
        return Stream.of(Outcome.Reach.values())
                .filter(reach -> line.startsWith(reach + " "))
                .findFirst()
                .map(reach -> new Outcome(reach, line.substring(reach.name().length())));
    }

    private List<String> command(Channel channel, Duration limit) {
        JavaProgram program = JavaProgram.ofThisProcess().withAllJars();
        return List.of(
                program.java().toString(),
                "-Xmx96m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                program.classPath(),
                MAIN,
                node.root().toString(),
                channel.name(),
                String.valueOf(limit.toMillis()));
    }

    /** What {@link #main} reads. */
    static Properties input(Alert alert) {
        Properties input = new Properties();
        input.setProperty("id", alert.id());
        input.setProperty("cluster", alert.cluster());
        input.setProperty("node", alert.node());
        input.setProperty("kind", alert.kind().name());
        input.setProperty("headline", alert.headline());
        input.setProperty("subjects", String.join(" ", alert.subjects()));
        input.setProperty("text", alert.text());
        return input;
    }
}
