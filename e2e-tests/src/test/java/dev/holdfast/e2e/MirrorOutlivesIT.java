package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.links.Traffic;
import dev.holdfast.core.copy.Migration;
import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.MirrorEvent;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.process.NativeCalls;
import dev.holdfast.host.process.ProcessIdentity;
import dev.holdfast.lab.guest.DemoGuest;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.setup.local.NodeProcess;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.view.overview.TransfersUnderWay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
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
import org.junit.jupiter.params.provider.ValueSource;

/** A mirrored machine under load outlives a stall of the log, and the Java of either node at each stage of its mirror. */
@Order(103)
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MirrorOutlivesIT {

    private static final DemoGuest MACHINE = DemoGuest.ofKind("vm").orElseThrow();
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration STALL = Duration.ofSeconds(Long.getLong("stall.seconds", 15));

    /** Longer than a mirror and its connection may be silent while the log answers. */
    private static final Duration GAP = Duration.ofSeconds(14);

    private TestCluster cluster;
    private Runnable witness;

    @BeforeAll
    void start() {
        cluster = VirtualMachineIT.machine();
        cluster.keepFromOthers();
        witness = MACHINE.witness(cluster.machines().evidence());
        cluster.beginLoad(MACHINE.load(cluster.machines().guestAddress(), "run").atMost(20));
        cluster.holdfast(0, "guest", "set", "vm", "replication.mode=synchronous");
    }

    @BeforeEach
    void allIsWell() {
        cluster.healLinks();
        cluster.bringUp();
        awaitProtected();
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
    void itWritesOnThroughAStallAndKeepsItsMirrorThroughAPauseMeanwhile() throws Exception {
        String owner = cluster.owner();
        Mirror before = guest().mirror();
        List<ProcessIdentity> qemu = qemu();
        Path log = cluster.processes()
                .folder()
                .node(before.node())
                .volumes()
                .resolve(MirrorStore.FOLDER + "/vm/" + before.epoch() + "-" + before.generation());
        long begun = System.nanoTime();

        stallTheLog();
        Waiting.pause(STALL);
        awaitRows();
        say("a stall of " + STALL.toSeconds() + " s", begun);
        assertThat(FileTree.children(log))
                .as("snapshots go on, and shorten the write log")
                .hasSizeLessThanOrEqualTo(3);
        begun = System.nanoTime();
        // A cut of the links would lose bytes for good, unlike a real network.
        cluster.processes().links().delay(owner, before.node(), GAP);
        Waiting.pause(GAP);
        cluster.processes().links().delay(owner, before.node(), Duration.ZERO);
        // What is under way keeps its delay.
        Waiting.pause(GAP);
        awaitRows();
        assertThat(cluster.load().gapOf(begun))
                .as("its writes waited for the mirror")
                .isPresent();
        say("a pause of its mirror for " + GAP.toSeconds() + " s", begun);
        cluster.healLinks();

        awaitProtected();
        assertThat(guest().mirror()).isEqualTo(before);
        assertThat(qemu()).isEqualTo(qemu);
        expectEveryRow();
    }

    @Test
    @Order(2)
    void itLosesNoRowIfItsMirrorsProcessHangsInAStall() throws Exception {
        Mirror before = guest().mirror();
        List<ProcessIdentity> qemu = qemu();
        ProcessIdentity hung = MirrorKillsIT.mirrorProcess(cluster, before.node());
        stallTheLog();

        NativeCalls.signal(hung, NativeCalls.SIGSTOP);

        cluster.await("its node has killed the process", PATIENCE, () -> !hung.isAlive());
        cluster.healLinks();
        await("its mirror has ended", guest -> guest.mirror().generation() > before.generation());
        awaitProtected();
        assertThat(qemu()).isEqualTo(qemu);
        expectEveryRow();
    }

    @Test
    @Order(2)
    void itGivesUpItsMirrorBeforeItsNodeIsReloaded() throws Exception {
        List<ProcessIdentity> qemu = qemu();
        String owner = cluster.owner();
        long begun = System.nanoTime();

        cluster.holdfast(0, "node", "reload", owner);

        awaitProtected();
        assertThat(cluster.events(MirrorEvent.MirrorChanged.class))
                .anyMatch(event -> event.summary().contains("the services of " + owner + " restart"));
        assertThat(qemu()).isEqualTo(qemu);
        expectEveryRow();
        say("a reload of the owner", begun);
    }

    @Order(3)
    @ParameterizedTest(name = "the source's: {0}")
    @ValueSource(booleans = {true, false})
    void itStaysIfAJavaIsKilledWhileItsMemoryIsSent(boolean ofSource) throws Exception {
        String source = cluster.owner();
        String target = guest().mirror().node();
        cluster.holdfast(0, "guest", "switchover", "vm", "--to", target, "--bandwidth", "2MiB");
        await(
                "its memory is on the way",
                guest -> guest.openMigration()
                        .filter(open -> open.stage() == Migration.Stage.COPYING)
                        .flatMap(_ -> TransfersUnderWay.read(cluster.access()).to("vm", target))
                        .isPresent());

        outlive(ofSource ? source : target, ofSource ? "the source" : "the target");

        assertThat(cluster.owner()).isEqualTo(source);
    }

    @Test
    @Order(4)
    void itKeepsItsMemoryIfTheSourcesJavaIsKilledBeforeTheLastWord() throws Exception {
        String source = cluster.owner();
        String target = guest().mirror().node();
        VirtualMachineIT.type(cluster, "echo $((6 * 7)) > /tmp/memory");
        Path handedOver = MachineSockets.of(
                        cluster.processes().folder().node(source).run(), "vm")
                .handedOver();
        ProcessIdentity java = java(source);
        FutureTask<Long> killed = new FutureTask<>(() -> {
            assertThat(Waiting.until(() -> Files.exists(handedOver), PATIENCE, Duration.ofMillis(1)))
                    .isTrue();
            java.kill();
            return System.nanoTime();
        });
        Thread.ofPlatform().daemon().start(killed);

        cluster.ask(new OperatorCommand.Switchover("vm", target)).orFailed();
        long begun = killed.get();

        cluster.awaitAnsweringElsewhere(source);
        awaitProtected();
        assertThat(VirtualMachineIT.type(cluster, "echo is $(cat /tmp/memory)")).contains("is 42");
        expectEveryRow();
        boolean wasRepeated = cluster.events(MirrorEvent.MirrorChanged.class).stream()
                .anyMatch(event -> event.summary().contains("its live migration was interrupted"));
        say("the kill at the handover, " + (wasRepeated ? "before" : "after") + " the last word", begun);
    }

    @Test
    @Order(5)
    void itsMirrorIsPromotedWithoutLossIfItsHostDiesWhileItsJavaIsAway() throws Exception {
        String owner = cluster.owner();
        Mirror mirror = guest().mirror();
        // No new process takes its place.
        cluster.signal(cluster.processes().node(owner).process(NodeProcess.Role.SUPERVISOR), "STOP");
        java(owner).kill();
        cluster.awaitLiveness(owner, Liveness.SUSPECT);
        assertThat(guest().completeMirror()).contains(mirror);

        cluster.silenceAndKill(owner);

        cluster.awaitAnsweringElsewhere(owner);
        assertThat(cluster.events(GuestEvent.PromoteReplica.class).getLast())
                .returns(mirror, GuestEvent.PromoteReplica::mirror)
                .returns(Duration.ZERO, GuestEvent.PromoteReplica::dataLoss);
        expectEveryRow();
    }

    private void stallTheLog() throws IOException {
        for (String from : MachineUnderLoad.NODES) {
            for (String to : MachineUnderLoad.NODES) {
                if (!from.equals(to)) {
                    cluster.processes().links().cut(from, to, Traffic.KAFKA);
                }
            }
        }
    }

    /** Kills the Java of that node, and waits until the same QEMU is mirrored again. */
    private void outlive(String node, String role) throws Exception {
        String owner = cluster.owner();
        List<ProcessIdentity> qemu = qemu();
        long generation = guest().mirror().generation();
        long begun = System.nanoTime();

        java(node).kill();

        await("its mirror has ended", guest -> guest.mirror().generation() > generation);
        awaitProtected();
        assertThat(cluster.owner()).isEqualTo(owner);
        assertThat(qemu()).isEqualTo(qemu);
        expectEveryRow();
        say("the kill of the Java of " + role, begun);
        cluster.proveNobodyFencedBut();
    }

    private ProcessIdentity java(String node) {
        return cluster.processes().node(node).process(NodeProcess.Role.NODE).identity();
    }

    private List<ProcessIdentity> qemu() {
        List<NodeProcess> processes = cluster.guestProcesses(cluster.owner());
        assertThat(processes).isNotEmpty();
        return processes.stream().map(NodeProcess::identity).toList();
    }

    private void awaitProtected() {
        cluster.awaitCalm();
        await(
                "its mirror is in sync",
                guest -> guest.completeMirror().isPresent()
                        && guest.move() == null
                        && guest.openMigration().isEmpty()
                        && guest.liveCopies().size() == 1);
    }

    private void say(String what, long begun) {
        System.out.printf(
                "after %s, the machine was silent for %s%n",
                what,
                cluster.load()
                        .gapOf(begun)
                        .map(gap -> gap.length().toMillis() + " ms")
                        .orElse("no noticeable time"));
    }

    private void awaitRows() {
        int before = cluster.load().rowsAcknowledged();
        cluster.await("it takes rows", PATIENCE, () -> cluster.load().rowsAcknowledged() > before + 1);
    }

    private void expectEveryRow() throws Exception {
        awaitRows();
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
