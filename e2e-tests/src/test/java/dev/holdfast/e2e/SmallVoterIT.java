package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.GuestlessVoter;
import dev.holdfast.core.roles.NodeRoles;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.lab.load.LoadReport;
import dev.holdfast.setup.local.NodeProcess;
import dev.holdfast.view.read.LastBeats;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two servers and c, a small machine that only votes, under a mirrored machine. Three equal nodes are the measure. */
@Tag("release")
class SmallVoterIT {
    private static final Duration INTERVAL = Duration.ofSeconds(3);
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration LATER_AT_MOST = Duration.ofSeconds(2);

    /** The node that is pulled. In this order each node of the small cluster is pulled once. */
    private enum Victim {
        MIRROR,
        OWNER,
        THIRD
    }

    @Test
    void eachNodeIsPulledAndAllRebootWithoutALostRow() throws Exception {
        Map<Victim, Duration> small;
        try (SmallHost host = new SmallHost("c");
                MachineUnderLoad machine = MachineUnderLoad.start(
                        "small",
                        INTERVAL,
                        List.of(new GuestlessVoter("c", false)),
                        nodes -> host.start(nodes.cluster()))) {
            TestCluster cluster = machine.cluster();
            cluster.keepFromOthers();
            Consumer<String> start = node -> {
                if ("c".equals(node)) {
                    host.start(cluster.processes());
                } else {
                    cluster.start(node);
                }
            };
            machine.awaitProtected();
            SmallHost.Counters before = host.counters();
            expectOnlyVotes(machine);
            System.out.println("small voter: " + host.counters().since(before));
            small = pullEach(machine, start);
            reboot(machine, start);
            cluster.await(
                    "no role is on c", PATIENCE, () -> rolesOf(cluster, "c").isEmpty());
            assertThat(cluster.processes().node("c").process(NodeProcess.Role.NODE))
                    .matches(host::holds);
            assertThat(cluster.processes().folder().node("c").volumes().resolve("small"))
                    .doesNotExist();
            System.out.println("small voter: at most " + host.mostMemoryBytes() / 1_000_000 + " MB");
            cluster.proveSafety();
        }
        try (MachineUnderLoad machine = MachineUnderLoad.start("equal", INTERVAL)) {
            Map<Victim, Duration> equal = pullEach(machine, machine.cluster()::start);
            assertThat(small)
                    .allSatisfy((victim, took) -> assertThat(took)
                            .as("%s", victim)
                            .isLessThanOrEqualTo(equal.get(victim).plus(LATER_AT_MOST)));
        }
    }

    private static void expectOnlyVotes(MachineUnderLoad machine) {
        TestCluster cluster = machine.cluster();
        cluster.await(
                "all is well", PATIENCE, () -> cluster.holdfast("status").text().contains("All is well"));
        assertThat(cluster.holdfast(0, "status")).containsPattern("c +live, only votes");
        assertThat(cluster.holdfast(1, "guest", "switchover", "small", "--to", "c"))
                .contains("c is a voter without guests");
        assertThat(cluster.holdfast("guest", "set", "small", "replication.targets=[a,c]")
                        .text())
                .contains("names c, a voter without guests");
        cluster.holdfast(0, "replicate", "now", "small");
        assertThat(cluster.holdfast("doctor", "--all").text())
                .contains("can run on a, b")
                .doesNotContain("can run on a, b, c");
        assertThat(machine.guest().replicas()).doesNotContainKey("c");
    }

    /** For the owner, the time until the start elsewhere: the boot after it says nothing of the voters. Else the clients' longest wait. */
    private static Map<Victim, Duration> pullEach(MachineUnderLoad machine, Consumer<String> start) throws Exception {
        TestCluster cluster = machine.cluster();
        Map<Victim, Duration> took = new EnumMap<>(Victim.class);
        for (Victim victim : Victim.values()) {
            machine.awaitProtected();
            String node = nodeOf(victim, machine.awaitMirror());
            List<String> roles = rolesOf(cluster, node);
            long epoch = cluster.epoch();
            machine.beginLoad();
            long pulled = System.nanoTime();
            cluster.cutOff(node);
            machine.power().cut(node);
            machine.await(
                    "it is started elsewhere, or stays",
                    guest -> victim != Victim.OWNER || guest.lastWriter().epoch() > epoch);
            Duration untilStart = Duration.ofNanos(System.nanoTime() - pulled);
            cluster.awaitLiveness(node, Liveness.FENCED);
            LoadReport report = machine.checkRows();
            Duration waited = report.longestGap().orElseThrow().length();
            took.put(victim, victim == Victim.OWNER ? untilStart : waited);
            System.out.printf(
                    "pulled: %s, %s %s with %s: %s; clients waited %s; %d rows; roles of c %s%n",
                    machine.name(),
                    victim,
                    node,
                    roles,
                    took.get(victim),
                    waited,
                    report.rowsAcknowledged(),
                    rolesOf(cluster, "c"));
            assertThat(report.rowsLost()).isZero();
            assertThat(cluster.epoch() > epoch).as("it restarted").isEqualTo(victim == Victim.OWNER);
            cluster.healLinks();
            start.accept(node);
        }
        return took;
    }

    private static String nodeOf(Victim victim, GuestState guest) {
        String owner = guest.lastWriter().node();
        return switch (victim) {
            case OWNER -> owner;
            case MIRROR -> guest.mirror().node();
            case THIRD ->
                MachineUnderLoad.NODES.stream()
                        .filter(node -> !node.equals(owner) && !guest.isMirroredOn(node))
                        .findFirst()
                        .orElseThrow();
        };
    }

    /** A host's command only leaves a file. */
    private static void reboot(MachineUnderLoad machine, Consumer<String> start) throws Exception {
        TestCluster cluster = machine.cluster();
        for (String node : MachineUnderLoad.NODES) {
            AtomicFile.replace(
                    cluster.processes().folder().node(node).hostYaml(),
                    "reboot: touch '" + mark(cluster, node) + "'\n");
        }
        machine.awaitProtected();
        cluster.await(
                "all hosts allow it",
                PATIENCE,
                () -> cluster.state()
                        .filter(state -> MachineUnderLoad.NODES.stream()
                                .allMatch(node -> state.plans()
                                        .host(state.node(node))
                                        .filter(host -> host.facts().mayReboot())
                                        .isPresent()))
                        .isPresent());
        machine.beginLoad();
        cluster.ask(new OperatorCommand.RebootCluster(null, false)).orFailed();
        for (String node : MachineUnderLoad.NODES) {
            cluster.await(node + " reboots", PATIENCE, () -> Files.exists(mark(cluster, node)));
            cluster.processes().stopNode(node, PATIENCE);
            // So that its next start is a boot.
            cluster.kill(node);
            start.accept(node);
        }
        assertThat(cluster.holdfast(0, "cluster", "reboot")).contains("all hosts are rebooted");
        LoadReport report = machine.checkRows();
        System.out.printf(
                "rebooted: clients waited %s; %d rows%n",
                report.longestGap().orElseThrow().length(), report.rowsAcknowledged());
        assertThat(report.rowsLost()).isZero();
    }

    private static Path mark(TestCluster cluster, String node) {
        return cluster.folder().resolve(node + "-goes-down");
    }

    private static List<String> rolesOf(TestCluster cluster, String node) {
        return LastBeats.read(cluster.access())
                .of(node)
                .map(last -> last.beat().roles())
                .map(NodeRoles::names)
                .orElse(List.of());
    }
}
