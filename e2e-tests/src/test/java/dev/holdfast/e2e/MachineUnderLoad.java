package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.RestartPolicy;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.GuestlessVoter;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.lab.guest.DemoGuest;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.qemu.monitor.MachineSockets;
import dev.holdfast.qemu.monitor.SerialShell;
import dev.holdfast.setup.local.Blueprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Assumptions;

/** A mirrored machine with a TPM that takes rows, on three nodes whose power can be cut: a on ext4, b and c on XFS. */
final class MachineUnderLoad implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(90);
    static final List<String> NODES = List.of("a", "b", "c");

    /** Its name keeps these nodes from tests that want plain ones. */
    private static final Blueprint BLUEPRINT =
            new Blueprint("power", NODES, "fast", Optional.empty(), Optional.empty(), false);

    private static final RestartPolicy ALWAYS_RESTART = RestartPolicy.builder()
            .set(RestartPolicy::maxRestarts, 100)
            .set(RestartPolicy::maxBackOff, Duration.ofSeconds(1))
            .build();

    static {
        // Where the recipe of its disk is.
        System.setProperty(
                "holdfast.home", Path.of("..").toAbsolutePath().normalize().toString());
    }

    private final TestCluster cluster;
    private final DemoGuest kind;
    private final Runnable witness;

    private MachineUnderLoad(TestCluster cluster, DemoGuest kind) {
        this.cluster = cluster;
        this.kind = kind;
        this.witness = kind.witness(cluster.machines().evidence());
    }

    /**
     * On the nodes of the one before, if they are still there.
     *
     * @param interval from snapshot to snapshot
     */
    static MachineUnderLoad start(String name, Duration interval) throws IOException {
        return start(name, interval, List.of(), _ -> {});
    }

    /** @param beforeStart gets the nodes once their disks are mounted */
    static MachineUnderLoad start(
            String name, Duration interval, List<GuestlessVoter> guestless, Consumer<LocalMachines> beforeStart)
            throws IOException {
        DemoGuest kind = DemoGuest.ofKind("vm").orElseThrow().synchronous().named(name);
        Optional<String> missing = kind.missing();
        Assumptions.assumeTrue(missing.isEmpty(), () -> missing.orElse("") + "; infra/ci/prepare installs it");
        Assumptions.assumeTrue(SearchPath.here().has("swtpm"), "swtpm is not installed; infra/ci/prepare installs it");
        LoopFileSystem.assumePossible();

        Path folder = Files.createDirectories(
                Path.of("target", "e2e", "power-" + System.nanoTime()).toAbsolutePath());
        Blueprint blueprint = BLUEPRINT.withGuestless(guestless);
        LocalMachines machines = SharedMachines.like(blueprint, folder);
        for (String node : NODES) {
            machines.power().mount(node, node.equals("a") ? LoopFileSystem.Type.EXT4 : LoopFileSystem.Type.XFS);
        }
        beforeStart.accept(machines);
        MachineUnderLoad machine = new MachineUnderLoad(TestCluster.withoutGuests(name, blueprint), kind);
        try {
            machine.add(interval);
            return machine;
        } catch (RuntimeException | AssertionError failed) {
            machine.cluster.keepFromOthers();
            machine.close();
            throw failed;
        }
    }

    private void add(Duration interval) {
        Operator operator = new Operator(cluster.access(), "tester", "end-to-end test", PATIENCE);
        kind.prepare(cluster.processes());
        GuestSpec spec =
                kind.spec(cluster.machines().guestAddress(), cluster.machines().evidence(), interval);
        operator.declare(spec.with(GuestSpec::machine, spec.machine().with(MachineSpec::tpm, true))
                        .with(GuestSpec::restart, ALWAYS_RESTART))
                .orFailed();
        operator.change(withShortColdStart(cluster.state().orElseThrow().settings()))
                .orFailed();
        cluster.awaitAnswering();
        beginLoad();
    }

    private static ClusterSettings withShortColdStart(ClusterSettings now) {
        return new ClusterSettings(
                        now.version() + 1,
                        now.clusterId(),
                        now.heartbeatTopicId(),
                        now.voters(),
                        now.timing(),
                        Duration.ofSeconds(1),
                        now.suspectRounds(),
                        "tester",
                        "a short wait at a cold start")
                .withGuestless(now.guestless());
    }

    TestCluster cluster() {
        return cluster;
    }

    String name() {
        return kind.name();
    }

    NodePower power() {
        return ((LocalMachines) cluster.machines()).power();
    }

    GuestState guest() {
        return cluster.guest().orElseThrow();
    }

    /** The rows of an earlier load are checked no more. */
    void beginLoad() {
        if (cluster.load() != null) {
            cluster.load().close();
        }
        cluster.beginLoad(kind.load(cluster.machines().guestAddress(), "run" + System.nanoTime()));
    }

    /** Waits until all nodes are back, and the machine answers with its mirror in sync. */
    void awaitProtected() {
        cluster.awaitCalm();
        awaitMirror();
    }

    /** Returns the first state in which its mirror is in sync, and nothing else is under way. */
    GuestState awaitMirror() {
        return await(
                "its mirror is in sync",
                guest -> guest.completeMirror().isPresent()
                        && guest.move() == null
                        && guest.openMigration().isEmpty()
                        && guest.liveCopies().size() == 1);
    }

    /** Returns the first state that meets the condition. */
    GuestState await(String what, Predicate<GuestState> condition) {
        GuestState[] found = {null};
        cluster.await(what, PATIENCE, () -> {
            found[0] = cluster.guest().filter(condition).orElse(null);
            return found[0] != null;
        });
        return found[0];
    }

    void awaitRows(int count) {
        int before = cluster.load().rowsAcknowledged();
        cluster.await("it takes rows", PATIENCE, () -> cluster.load().rowsAcknowledged() >= before + count);
    }

    /** Compares its rows with those that were acknowledged, once it takes rows again. */
    LoadReport checkRows() throws Exception {
        awaitRows(1);
        LoadReport report = cluster.load().check(PATIENCE);
        assertThat(report.rowsCorrupt()).as("corrupt rows: %s", report).isZero();
        return report;
    }

    SerialShell shell() throws IOException {
        Path run =
                cluster.processes().folder().node(guest().lastWriter().node()).run();
        return new SerialShell(MachineSockets.of(run, name()).serial(), PATIENCE);
    }

    /** As a person who sees that the node is off. That saves the wait for its silence. */
    void confirmOff(String node) {
        confirmOff(cluster, node, PATIENCE);
    }

    static void confirmOff(TestCluster cluster, String node, Duration patience) {
        cluster.await(
                node + " is fenced",
                patience,
                () -> cluster.state()
                        .map(state -> state.node(node).liveness())
                        .filter(liveness -> liveness == Liveness.FENCED
                                || liveness == Liveness.SUSPECT
                                        && cluster.ask(new OperatorCommand.ConfirmOff(node))
                                                .accepted())
                        .isPresent());
    }

    @Override
    public void close() {
        witness.run();
        cluster.close();
    }
}
