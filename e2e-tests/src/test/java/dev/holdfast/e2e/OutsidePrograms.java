package dev.holdfast.e2e;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.names.HostsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Programs that are none of ours, each in a process of its own: the examples in Python, and kcat. They know the nodes as
 * an operator's machine does, by lines in /etc/hosts. That file is theirs alone: the machine's is not touched.
 */
final class OutsidePrograms {

    private static final Optional<String> PYTHON = python();
    private static final Path EXAMPLES = Path.of("..", "infra", "examples").toAbsolutePath().normalize();
    private static final String IN_VIEW_OF = "mount --bind \"$0\" /etc/hosts && exec \"$@\"";
    private static final int LIMIT_S = 180;

    private final Path folder;
    private final Path hosts;
    private final AtomicInteger runs = new AtomicInteger();

    /**
     * @param folder where what they write is kept
     */
    OutsidePrograms(ClusterConfig cluster, Path folder) throws IOException {
        this.folder = folder;
        this.hosts = folder.resolve("hosts");
        HostsFile.writeDirect(hosts, cluster);
    }

    /** Skips a test, with the reason and the remedy, where one of them is missing. */
    static void orSkip() {
        Assumptions.assumeTrue(PYTHON.isPresent(),
                "no Python here that has confluent_kafka and avro; infra/ci/prepare installs them (apt-get install "
                        + "python3-confluent-kafka python3-avro)");
        Assumptions.assumeTrue(answers("kcat", "-V"),
                "no kcat here; infra/ci/prepare installs it (apt-get install kcat)");
        Assumptions.assumeTrue(answers(command(Path.of("/etc/hosts"), List.of("true")).toArray(String[]::new)),
                "a process cannot be given an /etc/hosts of its own here; run the tests as root, or where users may make "
                        + "namespaces (sysctl kernel.unprivileged_userns_clone=1)");
    }

    /** The first Python that has what the examples import: Debian's packages serve Debian's own alone. */
    private static Optional<String> python() {
        return Stream.of("python3", "/usr/bin/python3")
                .filter(python -> answers(python, "-c", "import avro.io, confluent_kafka"))
                .findFirst();
    }

    private static boolean answers(String... command) {
        return NeedsDocker.Condition.answers(command);
    }

    /** One of the examples. */
    static List<String> example(String name, String... arguments) {
        List<String> command = new ArrayList<>(List.of(PYTHON.orElseThrow(), EXAMPLES.resolve(name).toString()));
        command.addAll(Arrays.asList(arguments));
        return command;
    }

    /**
     * How a program ended.
     *
     * @param written the file with what it wrote
     * @param complaints the file with what it wrote to its error output
     */
    record Ended(int status, Path written, Path complaints) {}

    /** Runs a program to its end. */
    Ended run(List<String> command) throws IOException, InterruptedException {
        Running running = start(command);
        if (!running.process().waitFor(LIMIT_S, TimeUnit.SECONDS)) {
            running.close();
            throw new AssertionError(command + " did not end within " + LIMIT_S + " s, see " + running.written());
        }
        return new Ended(running.process().exitValue(), running.written(), running.complaints());
    }

    /** A program that goes on until it is closed. */
    record Running(Process process, Path written, Path complaints) implements AutoCloseable {

        @Override
        public void close() {
            process.destroyForcibly().onExit().join();
        }
    }

    /** A line of the shell, run in that folder. */
    static List<String> shell(Path in, String line) {
        return List.of("sh", "-c", "cd \"$0\" && " + line, in.toString());
    }

    Running start(List<String> command) throws IOException {
        int run = runs.incrementAndGet();
        Path written = folder.resolve("outside-" + run + ".out");
        Path complaints = folder.resolve("outside-" + run + ".err");
        ProcessBuilder builder = new ProcessBuilder(command(hosts, command))
                .redirectOutput(written.toFile())
                .redirectError(complaints.toFile());
        // The folder of the examples stays as it is.
        builder.environment().put("PYTHONDONTWRITEBYTECODE", "1");
        return new Running(builder.start(), written, complaints);
    }

    private static List<String> command(Path hosts, List<String> program) {
        List<String> command = new ArrayList<>(List.of("unshare", "--mount"));
        if (!"root".equals(System.getProperty("user.name"))) {
            command.add("--map-root-user");
        }
        command.addAll(List.of("sh", "-c", IN_VIEW_OF, hosts.toString()));
        command.addAll(program);
        return command;
    }
}
