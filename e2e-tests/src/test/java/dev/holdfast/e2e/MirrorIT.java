package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.event.MirrorEvent;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.lab.guest.DemoGuest;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.view.overview.TransfersUnderWay;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A mirrored machine under load loses no acknowledged row, whichever node dies, and whenever in a live migration. */
@Order(102)
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MirrorIT {
    private static final DemoGuest MACHINE = DemoGuest.ofKind("vm").orElseThrow();
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private TestCluster cluster;
    private Runnable witness;

    @BeforeAll
    void start() {
        cluster = VirtualMachineIT.machine();
        cluster.keepFromOthers();
        witness = MACHINE.witness(cluster.machines().evidence());
        cluster.beginLoad(MACHINE.load(cluster.machines().guestAddress(), "run"));
        cluster.holdfast(0, "guest", "set", "vm", "replication.mode=synchronous");
    }

    /** The test before has left a node off. */
    @BeforeEach
    void allNodesAreOn() {
        cluster.healLinks();
        cluster.bringUp();
        cluster.awaitCalm();
        await("one volume is live", guest -> guest.liveCopies().size() == 1);
    }

    @AfterAll
    void stop() {
        try (TestCluster started = cluster) {
            if (started != null) {
                witness.run();
                started.proveSafety();
            }
        }
    }

    @Test
    @Order(1)
    void itIsMirroredMigratedAndFailedOver() throws Exception {
        String mirror = awaitMirror();
        assertThat(cluster.holdfast("status").text()).contains(mirror + " in sync");

        beginSlowMigration();
        cluster.holdfast(0, "guest", "switchover", "vm", "--cancel");
        await("it stays", guest -> guest.move() == null);
        assertThat(guest().migration().failure()).contains("cancelled");

        VirtualMachineIT.type(cluster, "echo $((6 * 7)) > /tmp/memory");
        assertThat(cluster.holdfast(0, "guest", "switchover", "vm", "--wait")).contains("runs on " + mirror);
        assertThat(VirtualMachineIT.type(cluster, "echo is $(cat /tmp/memory)")).contains("is 42");
        await("its old volume is gone", guest -> guest.liveCopies().size() == 1);
        assertThat(guest().replication().branches()).isEmpty();

        awaitMirror();
        outliveTheOwnersJava();
        cluster.silenceAndKill(mirror);
        cluster.awaitAnsweringElsewhere(mirror);
        expectEveryRow();
        assertThat(cluster.holdfast(0, "receipt", "vm").replaceAll("\\s+", " "))
                .containsPattern("decision \\d+ says .mirror on . is in sync");
    }

    @Order(2)
    @ParameterizedTest(name = "{0}, its source: {1}")
    @CsvSource({
        "PREPARING, true",
        "PREPARING, false",
        "COPYING, true",
        "COPYING, false",
        "SWITCHED, true",
        "SWITCHED, false"
    })
    void aLiveMigrationBearsTheLossOfEitherNodeAtEachStep(Migration.Stage stage, boolean killsSource) throws Exception {
        // Before the target has the disks, and after the end, only a mirror keeps every row.
        String target = awaitMirror();
        String victim = killsSource ? cluster.owner() : target;
        Path arrived = MachineSockets.of(
                        cluster.processes().folder().node(target).run(), "vm")
                .arrived();
        Files.deleteIfExists(arrived);
        if (stage == Migration.Stage.COPYING) {
            beginSlowMigration();
        } else {
            cluster.ask(new OperatorCommand.Switchover("vm", target)).orFailed();
        }
        assertThat(stage != Migration.Stage.SWITCHED
                        || Waiting.until(() -> Files.exists(arrived), PATIENCE, Duration.ofMillis(1)))
                .isTrue();

        cluster.kill(victim);
        confirmOff(victim);
        // It boots while the machine does, and its old volume must not count.
        cluster.start(victim);

        expectEveryRow();
    }

    @Test
    @Order(3)
    void allNodesLoseTheirPowerAndItsOwnStaysAway() throws Exception {
        shortenColdStartWait();
        awaitMirror();
        String owner = cluster.owner();

        cluster.kill("a", "b", "c");
        Stream.of("a", "b", "c").filter(node -> !node.equals(owner)).forEach(cluster::start);

        cluster.await(
                "it runs without its node",
                PATIENCE,
                () -> cluster.runner().filter(node -> !node.equals(owner)).isPresent());
        expectEveryRow();
    }

    @Test
    @Order(4)
    @Tag("release")
    void itsMirrorStopsAndHangs() throws Exception {
        String stopped = awaitMirror();
        int earlier = cluster.events(MirrorEvent.MirrorChanged.class).size();
        cluster.holdfast(0, "node", "stop", stopped, "--no-drain");
        assertThat(cluster.events(MirrorEvent.MirrorChanged.class).stream().skip(earlier))
                .as("the next mirror is in sync before this one ends")
                .allMatch(event -> event.mirror().stage() == Mirror.Stage.IN_SYNC);
        assertThat(awaitMirror()).isNotEqualTo(stopped);
        bringBack(stopped);

        cluster.holdfast(0, "guest", "set", "vm", "machine.disks=[{file: system.raw, size: 200MiB}]");
        await("its disk has grown", guest -> guest.disks().getOrDefault("system.raw", 0L) == 200 << 20);

        String silent = awaitMirror();
        cluster.silenceAndKill(silent);
        await("the third node mirrors it", guest -> guest.completeMirror().isPresent() && !guest.isMirroredOn(silent));
        bringBack(silent);

        expectEveryRow();

        cluster.holdfast(0, "guest", "set", "vm", "replication.mode=snapshots");
        Path relay = MachineSockets.of(
                        cluster.processes().folder().node(cluster.owner()).run(), "vm")
                .relay();
        await(
                "its disks are its own again",
                guest -> guest.mirror().stage() == Mirror.Stage.OFF && Files.notExists(relay));
    }

    /** The failover that follows then replays a write log which the next process has adopted and cut. */
    private void outliveTheOwnersJava() {
        Mirror before = guest().mirror();
        MirrorKillsIT.restartJava(cluster, List.of(cluster.owner()));
        long sequence = guest().replicas().get(before.node()).sequence();
        await(
                "a replica of the next process",
                guest -> guest.replicas().get(before.node()).sequence() > sequence + 1);
        assertThat(guest().mirror()).isEqualTo(before);
    }

    /** As a person who sees that the node is off. That saves the wait for its silence, which the first test has. */
    private void confirmOff(String node) {
        MachineUnderLoad.confirmOff(cluster, node, PATIENCE);
    }

    private void shortenColdStartWait() {
        ClusterSettings now = cluster.state().orElseThrow().settings();
        ClusterSettings next = new ClusterSettings(
                now.version() + 1,
                now.clusterId(),
                now.heartbeatTopicId(),
                now.voters(),
                now.timing(),
                Duration.ofSeconds(5),
                now.suspectRounds(),
                "tester",
                "a short wait at a cold start");
        new Operator(cluster.access(), "tester", "end-to-end test", PATIENCE)
                .change(next)
                .orFailed();
    }

    private void beginSlowMigration() {
        cluster.holdfast(0, "guest", "switchover", "vm", "--bandwidth", "2MiB");
        await(
                "its memory is on the way",
                guest -> guest.openMigration()
                        .filter(open -> open.stage() == Migration.Stage.COPYING)
                        .flatMap(open -> TransfersUnderWay.read(cluster.access())
                                .to("vm", open.target().node()))
                        .isPresent());
    }

    private void bringBack(String node) {
        cluster.healLinks();
        cluster.start(node);
        cluster.awaitCalm();
        await("one volume is live", guest -> guest.liveCopies().size() == 1);
    }

    private String awaitMirror() {
        await(
                "its mirror is in sync",
                guest -> guest.completeMirror().isPresent()
                        && guest.openMigration().isEmpty());
        return guest().mirror().node();
    }

    private void expectEveryRow() throws Exception {
        int before = cluster.load().rowsAcknowledged();
        cluster.await("it takes rows", PATIENCE, () -> cluster.load().rowsAcknowledged() > before);
        LoadReport report = cluster.load().check(PATIENCE);
        assertThat(List.of(report.rowsLost(), report.rowsCorrupt()))
                .as("%s", report)
                .containsOnly(0);
    }

    private void await(String what, Predicate<GuestState> condition) {
        cluster.await(what, PATIENCE, () -> cluster.guest().filter(condition).isPresent());
    }

    private GuestState guest() {
        return cluster.guest().orElseThrow();
    }
}
