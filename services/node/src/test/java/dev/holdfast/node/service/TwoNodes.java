package dev.holdfast.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.security.TestSecrets;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Processor;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.Command;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.spec.GuestSpecFile;
import dev.holdfast.spec.GuestSpecReading;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Nodes a and b without Kafka. Each is a process with guard, recovery and replication. The decisions are the product's own, on a
 * {@link FolderLog}. All three voters beat only at the beginning, so no lease runs out on a slow host.
 */
final class TwoNodes implements AutoCloseable {
    static final String GUEST = "vm";
    static final List<String> VOTERS = List.of("a", "b", "c");
    private static final String TOPIC_ID = "topic";

    private final Path shared;
    private final Duration patience;
    private final FolderLog log;
    private final List<Process> processes = new ArrayList<>();
    private final List<ClusterEvent.CommandAnswered> answers = new ArrayList<>();

    /** The folder is kept, with the nodes' output. */
    TwoNodes(String name, Duration patience) throws IOException {
        this.shared = Path.of("target", "two-nodes", name).toAbsolutePath();
        this.patience = patience;
        FileTree.discard(shared);
        this.log = new FolderLog(shared.resolve("log"));
        Files.createDirectory(volume());
        log.append(
                TopicCatalogue.CLUSTER_SETTINGS,
                "cluster",
                new ClusterSettings(
                        1,
                        "cluster",
                        TOPIC_ID,
                        VOTERS,
                        Timing.FAST,
                        ClusterSettings.COLD_START_WAIT,
                        ClusterSettings.SUSPECT_ROUNDS,
                        "test",
                        "test"));
        beat();
        log.append(TopicCatalogue.CLUSTER_SETTINGS, RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "test"));
    }

    private void beat() {
        Map<String, Heartbeat.Seen> seen = new HashMap<>();
        long offset = 0;
        for (long round = 1; round <= 4; round++) {
            Duration now = Timing.FAST.beat().multipliedBy(round);
            for (String node : VOTERS) {
                Heartbeat.Seen own = seen.remove(node);
                log.append(
                        TopicCatalogue.NODE_HEARTBEATS,
                        node,
                        new Heartbeat(
                                node,
                                TOPIC_ID,
                                GuardedServices.LIFE,
                                node,
                                round,
                                seen,
                                round - 1,
                                own == null ? -1 : own.offset(),
                                now,
                                Timing.FAST.lease(),
                                Timing.FAST.wd(),
                                "process",
                                1,
                                Map.of(),
                                null));
                seen.put(node, new Heartbeat.Seen(GuardedServices.LIFE, round, offset++, now));
            }
        }
    }

    Path shared() {
        return shared;
    }

    /** What is in here when node a starts becomes the guest's volume. */
    Path volume() {
        return shared.resolve("volume");
    }

    /** Puts the small machine of {@code infra/ci/vm-image} there, as system.raw. */
    void addImage() throws IOException {
        Command.Result made = Command.of("../../infra/ci/vm-image").unlimited().run();
        assertThat(made.succeeded()).as("infra/ci/vm-image").isTrue();
        Files.copy(Path.of(made.output().strip()), volume().resolve("system.raw"));
    }

    /**
     * Starts one.
     *
     * @param java the command up to Java's options
     * @param arguments those of {@link NodeOnFolderLog} from its own folder on
     */
    void start(String node, List<String> java, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(java);
        // As a node's own.
        command.addAll(List.of(
                "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED"));
        command.add("-Dholdfast.logs=" + Files.createDirectory(shared.resolve(node)));
        command.addAll(List.of(
                "-cp",
                System.getProperty("java.class.path"),
                NodeOnFolderLog.class.getName(),
                node,
                shared.toString()));
        command.addAll(arguments);
        processes.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(shared.resolve(node + ".log").toFile())
                .start());
    }

    /**
     * Starts both on this host, each on one processor, and with TLS between them.
     *
     * @param dataset for their volumes; none for directories
     */
    void startHere(Path folder, String... dataset) throws IOException {
        TestSecrets secrets = TestSecrets.create(shared);
        for (String node : List.of("a", "b")) {
            Files.move(secrets.machine(node).folder(), shared.resolve("secrets-" + node));
        }
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        List<String> addresses = List.of("127.0.0.1:" + freePort(), "127.0.0.1:" + freePort());
        for (String node : List.of("a", "b")) {
            start(
                    node,
                    List.of(
                            "taskset",
                            "-c",
                            processorOf(node),
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString()),
                    Stream.of(List.of(folder.resolve(node).toString()), addresses, List.of(dataset))
                            .flatMap(List::stream)
                            .toList());
        }
    }

    static String processorOf(String node) {
        return Integer.toString(VOTERS.indexOf(node) % Runtime.getRuntime().availableProcessors());
    }

    static int freePort() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        }
    }

    /** Returns the processors of both, once they have named them. That of a node without KVM is null. */
    List<Processor> awaitNodes() throws IOException, InterruptedException {
        await(
                "both nodes",
                () -> Stream.of("a", "b")
                        .allMatch(node -> log.state().node(node).readiness() != null));
        return Stream.of("a", "b")
                .map(node -> log.state().node(node).readiness().processor())
                .toList();
    }

    /** The guest with these lines in its file. It begins on a. */
    static GuestSpec spec(String lines) {
        GuestSpecReading read =
                GuestSpecFile.parse(GUEST, "name: " + GUEST + "\nnodes: {allowed: [a, b], preferred: [a]}\n" + lines);
        assertThat(read).isInstanceOf(GuestSpecReading.Accepted.class);
        return ((GuestSpecReading.Accepted) read).spec();
    }

    void declare(GuestSpec spec) throws IOException, InterruptedException {
        String id = UUID.randomUUID().toString();
        log.append(TopicCatalogue.GUEST_SPECS, GUEST, new GuestSpecChange(id, "test", "test", Instant.EPOCH, spec));
        awaitAnswer(id);
    }

    /** Returns the command's id, once it is accepted. */
    String ask(OperatorCommand.Request request) throws IOException, InterruptedException {
        String id = UUID.randomUUID().toString();
        log.append(
                TopicCatalogue.OPERATOR_COMMANDS,
                GUEST,
                new OperatorCommand(id, "test", "test", Instant.EPOCH, request));
        awaitAnswer(id);
        return id;
    }

    private void awaitAnswer(String id) throws IOException, InterruptedException {
        await(
                "an answer",
                () -> !answers.isEmpty() && answers.getLast().commandId().equals(id));
        assertThat(answers.getLast().accepted()).as(answers.getLast().summary()).isTrue();
    }

    /** Waits until it runs on that node alone, with a mirror in sync if it is to have one. */
    void awaitSettledOn(String node) throws IOException, InterruptedException {
        await("the guest on " + node, () -> {
            GuestState guest = guest();
            return guest.move() == null
                    && guest.openMigration().isEmpty()
                    && guest.phase() instanceof GuestPhase.Running
                    && guest.completeMirror().isPresent()
                            == guest.spec().replication().isSynchronous();
        });
        assertThat(guest().runners()).extracting(Runner::node).containsExactly(node);
    }

    void migrateTo(String node) throws IOException, InterruptedException {
        ask(new OperatorCommand.Switchover(GUEST, node, false, 0, true));
        awaitSettledOn(node);
    }

    GuestState guest() {
        return log.state().guests().get(GUEST);
    }

    <T> List<T> messages(Class<T> kind) {
        return log.messages(kind);
    }

    void await(String what, BooleanSupplier condition) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        do {
            assertThat(processes).as("nodes, whose output is in %s", shared).allMatch(Process::isAlive);
            assertThat(System.nanoTime() < deadline)
                    .as("%s within %s; see %s", what, patience, shared)
                    .isTrue();
            Thread.sleep(20);
            for (Decision decision : log.read()) {
                System.out.printf("%tT %s%n", LocalTime.now(), decision.event().summary());
                if (decision.event() instanceof ClusterEvent.CommandAnswered answer) {
                    answers.add(answer);
                }
            }
        } while (!condition.getAsBoolean());
    }

    @Override
    public void close() throws IOException {
        Files.createFile(shared.resolve("end"));
        for (Process process : processes) {
            process.onExit()
                    .completeOnTimeout(process, 1, TimeUnit.MINUTES)
                    .join()
                    .destroy();
        }
    }
}
