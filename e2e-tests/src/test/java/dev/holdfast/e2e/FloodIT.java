package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.Ports;
import dev.holdfast.cluster.security.ClusterSecrets;
import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.message.GuestAction;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.host.network.Duplex;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.lab.guest.DemoGuest;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.messaging.security.Credentials;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.terminal.SideChannel;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.setup.local.Blueprint;
import dev.holdfast.setup.local.NodeProcess;
import dev.holdfast.view.read.NodeHttp;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No stranger or client ends a node, holds up a mirrored VM, or keeps the administrator out. */
@NullMarked
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FloodIT {
    private static final DemoGuest MACHINE =
            DemoGuest.ofKind("vm").orElseThrow().synchronous();
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final List<String> NODES = MachineUnderLoad.NODES;

    private final TestCluster cluster = start();
    private final Runnable witness = MACHINE.witness(cluster.machines().evidence());
    private final ClusterConfig config = cluster.machines().config();
    private final ClusterSecrets secrets = new ClusterFolder(cluster.machines().data()).secrets();
    private final List<ProcessIdentity> processes = processes();

    private static TestCluster start() {
        Optional<String> missing = MACHINE.missing();
        Assumptions.assumeTrue(missing.isEmpty(), () -> missing.orElse("") + "; infra/ci/prepare installs it");
        System.setProperty(
                "holdfast.home", Path.of("..").toAbsolutePath().normalize().toString());
        return TestCluster.with(
                MACHINE, Duration.ofSeconds(10), Blueprint.of(3, "default").secured(true));
    }

    @AfterAll
    void stop() {
        try (cluster) {
            witness.run();
            cluster.proveSafety();
        }
    }

    @Order(1)
    @ParameterizedTest
    @ValueSource(ints = {1, 10})
    void strangersOnEveryPortOfEveryNode(int times) throws Exception {
        Mirror mirror = beginLoad();
        int connections = 0;
        for (String node : NODES) {
            try (Flood flood = new Flood(config.addressOf(node)).allPorts(times)) {
                flood.logins(times * 25, 8000, secrets.authority()).logins(times * 25, 500_000, secrets.authority());
                connections += flood.connections();
                expectServed(node);
            }
        }

        assertThat(connections).isGreaterThan(times * 1500);
        expectUnharmed(connections + " connections of strangers", mirror);
    }

    @Test
    @Order(2)
    void aReaderCannotStoreGroupsWithoutEnd() throws Exception {
        Map<TopicPartition, OffsetAndMetadata> offsets =
                Map.of(new TopicPartition(TopicCatalogue.NODE_HEARTBEATS.name(), 0), new OffsetAndMetadata(0));
        try (Admin reader = Admin.create(settings("auditor"))) {
            for (int group = 0; group < 32; group++) {
                reader.alterConsumerGroupOffsets("auditor-" + group, offsets)
                        .all()
                        .get();
            }
            for (int group = 32; group < 320; group++) {
                assertThatThrownBy(reader.alterConsumerGroupOffsets("auditor-" + group, offsets)
                                .all()::get)
                        .hasCauseInstanceOf(KafkaException.class);
            }
            reader.alterConsumerGroupOffsets("auditor-0", offsets).all().get();
        }

        assertThat(cluster.json(0, "security", "groups")).hasSize(32);
        assertThat(cluster.json(0, "security", "groups", "--remove", "auditor-1"))
                .hasSize(31);
        assertThat(cluster.holdfast(2, "security", "groups", "--remove", "holdfast-quorum"))
                .contains("no reader has such a group");
    }

    @Test
    @Order(3)
    void aReaderWithManyConnectionsAndLargeRequests() throws Exception {
        Mirror mirror = beginLoad();
        List<Admin> readers = new ArrayList<>();
        // Refused clients that log in again at once would take both cores from the administrator.
        Map<String, Object> patient = settings("auditor");
        patient.put(CommonClientConfigs.RECONNECT_BACKOFF_MS_CONFIG, 60_000);
        try {
            while (readers.size() < 200) {
                readers.add(Admin.create(patient));
                // A client past the account's limit gets no answer, and would ask for a minute.
                readers.getLast()
                        .describeCluster(new DescribeClusterOptions().timeoutMs(1000))
                        .clusterId()
                        .toCompletionStage()
                        .exceptionally(_ -> "")
                        .toCompletableFuture()
                        .get();
            }
            assertThat(cluster.processes().folder().node("a").logs().resolve("node.log"))
                    .content()
                    .contains("Closing connections of auditor");
            expectServed("a");
        } finally {
            readers.forEach(reader -> reader.close(Duration.ZERO));
        }
        try (Admin reader = Admin.create(settings("auditor"))) {
            for (int topics : List.of(170, 1700)) {
                List<String> names = IntStream.range(0, topics)
                        .mapToObj(number -> number + "x".repeat(200))
                        .toList();
                assertThatThrownBy(reader.describeTopics(names, new DescribeTopicsOptions().timeoutMs(2000))
                                .allTopicNames()::get)
                        .hasCauseInstanceOf(TimeoutException.class);
            }
        }

        expectUnharmed("200 clients of a reader", mirror);
    }

    @Test
    @Order(4)
    void aNewPasswordEndsAnOpenSerialLine() throws Exception {
        Operator operator = new Operator(cluster.access(), "tester", "end-to-end test", PATIENCE);
        try (Duplex line = SideChannel.open(
                operator, key -> new OperatorCommand.RequestAction(MACHINE.name(), GuestAction.SERIAL, key))) {
            line.out().write('\n');
            assertThat(line.in().read()).isNotNegative();
            Thread viewer = Thread.ofVirtual()
                    .start(() -> catchThrowable(() -> line.in().transferTo(OutputStream.nullOutputStream())));
            assertThat(viewer.join(Duration.ofSeconds(3))).isFalse();

            cluster.holdfast(0, "security", "password", "operator");

            assertThat(viewer.join(PATIENCE)).isTrue();
        }
    }

    @Test
    @Order(5)
    void aFailoverGoesAheadMeanwhile() throws Exception {
        beginLoad();
        String owner = cluster.owner();
        AtomicBoolean isOver = new AtomicBoolean();
        FutureTask<Integer> flooding = new FutureTask<>(() -> floodUntil(isOver, owner));
        Thread.ofPlatform().start(flooding);
        long begun = System.nanoTime();
        try {
            cluster.silenceAndKill(owner);
            cluster.await(
                    "it answers elsewhere",
                    PATIENCE,
                    () -> cluster.runner().filter(node -> !node.equals(owner)).isPresent());
        } finally {
            isOver.set(true);
        }
        long millis = Duration.ofNanos(System.nanoTime() - begun).toMillis();
        System.out.printf(
                "measured: it answers elsewhere after %d ms, beside %d connections of strangers%n",
                millis, flooding.get());

        cluster.awaitAnsweringElsewhere(owner);
        expectEveryRow("the failover");
        cluster.proveNobodyFencedBut(owner);
    }

    private int floodUntil(AtomicBoolean isOver, String lost) throws IOException {
        int connections = 0;
        for (int round = 0; round < 30 && !isOver.get(); round++) {
            if (!NODES.get(round % 3).equals(lost)) {
                try (Flood flood = new Flood(config.addressOf(NODES.get(round % 3))).allPorts(10)) {
                    connections += flood.connections();
                }
            }
        }
        return connections;
    }

    private void expectServed(String node) throws Exception {
        Map<String, Object> settings = settings("operator");
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, config.brokers(List.of(node), Ports.USERS));
        try (Admin administrator = Admin.create(settings);
                NodeHttp http = new NodeHttp()) {
            assertThat(administrator.describeCluster().clusterId().get()).isEqualTo(config.clusterId());
            assertThat(http.get(config.addressOf(node), "/live", PATIENCE)
                            .orElseThrow()
                            .status())
                    .isEqualTo(200);
        }
        cluster.holdfast(0, "replicate", "now", MACHINE.name());
    }

    private Map<String, Object> settings(String user) {
        Map<String, Object> settings = new HashMap<>(
                new Credentials.NameAndPassword(user, secrets.passwordOf(user), secrets.authority()).settings());
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, config.brokersForUsers());
        return settings;
    }

    private List<ProcessIdentity> processes() {
        return NODES.stream()
                .map(node -> cluster.processes()
                        .node(node)
                        .process(NodeProcess.Role.NODE)
                        .identity())
                .toList();
    }

    private Mirror beginLoad() {
        cluster.await(
                "its mirror is in sync",
                PATIENCE,
                () -> cluster.guest().flatMap(GuestState::completeMirror).isPresent());
        if (cluster.load() != null) {
            cluster.load().close();
        }
        cluster.beginLoad(MACHINE.load(cluster.machines().guestAddress(), "run" + System.nanoTime())
                .atMost(20));
        return cluster.guest().orElseThrow().mirror();
    }

    private void expectUnharmed(String after, Mirror before) throws Exception {
        expectEveryRow(after);
        assertThat(processes()).isEqualTo(processes);
        assertThat(cluster.guest().orElseThrow().mirror()).isEqualTo(before);
        assertThat(cluster.state().orElseThrow().nodes().values())
                .allMatch(node -> node.incarnation().k() == 1);
        cluster.proveNobodyFencedBut();
    }

    private void expectEveryRow(String after) throws Exception {
        int before = cluster.load().rowsAcknowledged();
        cluster.await("it takes rows", PATIENCE, () -> cluster.load().rowsAcknowledged() > before + 1);
        LoadReport report = cluster.load().check(PATIENCE);
        System.out.printf(
                "measured: %s: %d rows, longest wait %d ms%n",
                after,
                report.rowsAcknowledged(),
                report.longestGap().orElseThrow().length().toMillis());
        assertThat(List.of(report.rowsLost(), report.rowsCorrupt()))
                .as("%s", report)
                .containsOnly(0);
    }
}
