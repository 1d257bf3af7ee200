package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.guard.supervisor.PidFile;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.lab.guest.DemoGuest;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.setup.local.NodeProcess;
import dev.holdfast.view.read.NodeHttp;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The mirror of a machine under load outlives the Java of any node, and the end of a mirror process loses no row. */
@NullMarked
@Order(104)
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MirrorKillsIT {
    private static final DemoGuest MACHINE = DemoGuest.ofKind("vm").orElseThrow();
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int KILLS = Integer.getInteger("kills", 2);
    private static final int UNMIRRORED_KILLS = Math.min(KILLS, 3);

    enum Victim {
        OWNER,
        MIRROR,
        ALL
    }

    private final TestCluster cluster = VirtualMachineIT.machine();
    private final Runnable witness = MACHINE.witness(cluster.machines().evidence());

    @AfterAll
    void stop() {
        try (cluster) {
            witness.run();
            cluster.proveSafety();
        }
    }

    @Test
    @Order(1)
    void anUnmirroredMachineShowsWhatTheKillsCostThisHost() throws Exception {
        cluster.keepFromOthers();
        beginLoad();
        for (int kill = 0; kill < UNMIRRORED_KILLS; kill++) {
            restartJava(cluster, MachineUnderLoad.NODES);
        }
        expectEveryRow(UNMIRRORED_KILLS + " kills of the Java of ALL, without a mirror");
    }

    @Order(2)
    @ParameterizedTest
    @EnumSource
    void theMirrorStaysInSyncWhenTheJavaIsKilled(Victim victim) throws Exception {
        Mirror before = awaitMirror();
        beginLoad();
        for (int kill = 0; kill < KILLS; kill++) {
            restartJava(cluster, nodesOf(victim));
            assertThat(cluster.guest().orElseThrow().mirror()).isEqualTo(before);
        }
        expectEveryRow(KILLS + " kills of the Java of " + victim);
        assertThat(awaitMirror()).isEqualTo(before);
        cluster.proveNobodyFencedBut();
    }

    @Order(3)
    @ParameterizedTest
    @EnumSource
    void noRowIsLostWhenTheMirrorProcessIsKilled(Victim victim) throws Exception {
        awaitMirror();
        beginLoad();
        for (int kill = 0; kill < KILLS; kill++) {
            long generation = awaitMirror().generation();
            nodesOf(victim).forEach(node -> pidFile(cluster, node).alive().ifPresent(ProcessIdentity::kill));
            cluster.await(
                    "its next mirror",
                    PATIENCE,
                    () -> cluster.guest()
                            .flatMap(GuestState::completeMirror)
                            .filter(mirror -> mirror.generation() > generation)
                            .isPresent());
            // A node whose mirror fails again rests twice as long, unless its owner forgets that.
            if (kill % 4 == 3) {
                restartJava(cluster, List.of(cluster.owner()));
            }
        }
        expectEveryRow(KILLS + " kills of the mirror process of " + victim);
    }

    @Test
    @Order(4)
    void theMirrorThatCameLastHasEveryRow() throws Exception {
        String mirror = awaitMirror().node();
        String owner = cluster.owner();
        for (String node : List.of(owner, mirror)) {
            System.out.printf(
                    "measured: the mirror process of %s has %s%n", node, memoryOf(mirrorProcess(cluster, node)));
        }
        cluster.silenceAndKill(owner);
        cluster.awaitAnsweringElsewhere(owner);

        assertThat(cluster.events(GuestEvent.PromoteReplica.class).getLast().dataLoss())
                .isZero();
        expectEveryRow("the loss of its host");
    }

    private static String memoryOf(ProcessIdentity process) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + process.pid() + "/smaps_rollup")).stream()
                .filter(line -> line.startsWith("Pss:") || line.startsWith("Rss:"))
                .map(line -> line.replaceAll("\\s+", " "))
                .collect(Collectors.joining(", "));
    }

    private List<String> nodesOf(Victim victim) {
        return switch (victim) {
            case OWNER -> List.of(cluster.owner());
            case MIRROR -> List.of(cluster.guest().orElseThrow().mirror().node());
            case ALL -> MachineUnderLoad.NODES;
        };
    }

    static ProcessIdentity mirrorProcess(TestCluster cluster, String node) {
        return pidFile(cluster, node).alive().orElseThrow();
    }

    private static PidFile pidFile(TestCluster cluster, String node) {
        return new PidFile(cluster.processes().folder().node(node).run(), PidFile.MIRROR);
    }

    /** Kills it, and waits for the next. The crash is then forgotten, as if ten minutes had passed: four would be a crash loop. */
    static void restartJava(TestCluster cluster, List<String> nodes) {
        List<ProcessIdentity> killed = nodes.stream()
                .map(node -> cluster.processes()
                        .node(node)
                        .process(NodeProcess.Role.NODE)
                        .identity())
                .toList();
        killed.forEach(ProcessIdentity::kill);
        for (String node : nodes) {
            FileTree.discard(cluster.processes().folder().node(node).run().resolve("starts"));
        }
        cluster.await("their end", PATIENCE, () -> killed.stream().noneMatch(ProcessIdentity::isAlive));
        try (NodeHttp http = new NodeHttp()) {
            cluster.await(
                    "the next processes",
                    PATIENCE,
                    () -> nodes.stream()
                            .allMatch(
                                    node -> http.get(cluster.machines().config().addressOf(node), "/ready")
                                            .filter(answer -> answer.status() == HttpURLConnection.HTTP_OK)
                                            .isPresent()));
        }
        cluster.awaitCalm();
    }

    private Mirror awaitMirror() {
        if (!cluster.guest().orElseThrow().spec().replication().isSynchronous()) {
            cluster.holdfast(0, "guest", "set", "vm", "replication.mode=synchronous");
        }
        cluster.await(
                "its mirror is in sync",
                PATIENCE,
                () -> cluster.guest().flatMap(GuestState::completeMirror).isPresent());
        return cluster.guest().orElseThrow().mirror();
    }

    private void beginLoad() {
        if (cluster.load() != null) {
            cluster.load().close();
        }
        cluster.beginLoad(MACHINE.load(cluster.machines().guestAddress(), "run" + System.nanoTime())
                .atMost(20));
    }

    private void expectEveryRow(String after) throws Exception {
        int before = cluster.load().rowsAcknowledged();
        cluster.await("it takes rows", PATIENCE, () -> cluster.load().rowsAcknowledged() > before + 1);
        LoadReport report = cluster.load().check(PATIENCE);
        System.out.printf(
                "measured: after %s: %d rows, longest wait %d ms%n",
                after,
                report.rowsAcknowledged(),
                report.longestGap().orElseThrow().length().toMillis());
        assertThat(List.of(report.rowsLost(), report.rowsCorrupt()))
                .as("%s", report)
                .containsOnly(0);
    }
}
