package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.setup.local.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A database, a cache that avoids it, and a web server beside the cache. A host's commands only leave a file for the test. */
@Order(105)
class PlannedWorkIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final String DB = "records";
    /** Each begins at a broker that Kafka picks at random. */
    private static final int READS = 10;

    private TestCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = TestCluster.withDatabase(DB, Duration.ofSeconds(3));
        cluster.keepFromOthers();
        add("cache", "nodes: {apart: [records]}");
        add("web", "after: [records, cache]\nnodes: {together: [cache]}");
        awaitAll();
        cluster.beginLoad();
    }

    @AfterEach
    void stop() {
        try (TestCluster started = cluster) {
            started.proveSafety();
        }
    }

    @Test
    @Tag("long")
    void noGuestEndsWithoutCablesAndNoRowIsLostWithoutPower() throws Exception {
        assumeTrue(DummyUps.isInstalled(), "infra/ci/prepare installs Network UPS Tools");
        assertThat(cluster.holdfast(1, "cluster", "stop", "--poweroff", "--yes"))
                .contains("host.yaml on a, b, c");
        try (DummyUps ups = new DummyUps()) {
            allow("ups: " + ups.name());
            pullCables();
            ups.set("ups.status=OB");
            awaitStatus("The UPS of a runs on battery");
            assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
            ups.set("battery.runtime=100");
            cluster.await(
                    "all hosts go off", PATIENCE, () -> NODES.stream().allMatch(node -> Files.exists(mark(node))));
            cluster.kill("a", "b", "c");
            ups.set("ups.status=OL");
            NODES.forEach(cluster::start);
            awaitAll();
        }
        awaitStatus("its UPS does not answer");

        List<GuestEvent.StopGuest> stops = cluster.events(GuestEvent.StopGuest.class);
        assertThat(stops)
                .as("%s", stops.stream().map(GuestEvent.StopGuest::summary).toList())
                .extracting("guest")
                .hasSize(3)
                .startsWith("web");
        assertThat(cluster.events(GuestEvent.StartGuest.class))
                .extracting("guest")
                .endsWith("web");
        expectNoHarm();
    }

    @Test
    @Tag("release")
    void rulesHoldInARollingRebootAndAtTheLossOfEachNode() throws Exception {
        allow("run: [date, exit 3]");
        cluster.await(
                "all hosts allow it",
                PATIENCE,
                () -> cluster.state().orElseThrow().plans().hosts().values().stream()
                                .filter(host -> host.facts().mayReboot())
                                .count()
                        == 3);
        assertThat(cluster.holdfast(0, "balance", "--dry-run")).contains("Balancing is off", "c: load");
        assertThat(cluster.holdfast(1, "cluster", "reboot", "--run", "exit 3"))
                .contains("halted: on a, 'exit 3' ended with 3");
        cluster.holdfast(0, "cluster", "reboot", "--cancel");
        cluster.holdfast(0, "node", "maintenance", "off", "a");
        String owner = cluster.owner();
        cluster.ask(new OperatorCommand.RebootCluster("date", true)).orFailed();
        for (String node : NODES) {
            cluster.await(node + " reboots", PATIENCE, () -> Files.exists(mark(node)));
            cluster.processes().stopNode(node, PATIENCE);
            // So that its next start is a boot.
            cluster.kill(node);
            cluster.start(node);
        }
        assertThat(cluster.holdfast(0, "cluster", "reboot", "--run", "date")).contains("all hosts are rebooted");
        assertThat(cluster.owner()).isEqualTo(owner);
        expectNoHarm();

        for (String node : NODES) {
            cluster.awaitCalm();
            awaitStatus("All is well");
            cluster.kill(node);
            cluster.awaitLiveness(node, Liveness.FENCED);
            awaitAll();
            cluster.start(node);
        }
    }

    private void pullCables() {
        List<List<NodeProcess>> before =
                NODES.stream().map(cluster::guestProcesses).toList();
        cluster.holdfast(0, "disarm", "--for", "2h", "--why", "new switch");
        assertThat(cluster.holdfast("status").text()).contains("DISARMED", "new switch");
        assertThat(cluster.holdfast("doctor").text()).contains("DISARMED");
        assertThat(cluster.holdfast(1, "security", "enable")).contains("run 'arm' first. Nothing was changed");
        String owner = cluster.owner();
        readBesideADeposedLeader();
        cluster.cutOff(owner);
        cluster.awaitLiveness(owner, Liveness.SUSPECT);
        assertThat(cluster.holdfast(0, "why", DB)).contains("ran on " + owner + ", which is not live");
        assertThat(cluster.holdfast("status", "-o", "json").text()).containsPattern("\"rpoMs\" *: *null");
        assertThat(metrics("a".equals(owner) ? "b" : "a")).contains("holdfast_guest_answering{guest=\"records\"} 0");
        cluster.cutAll();
        Waiting.pause(Duration.ofSeconds(20));
        assertThat(NODES.stream().map(cluster::guestProcesses)).isEqualTo(before);
        assertThat(metrics(owner)).contains("holdfast_quorate{node=\"" + owner + "\"} 0");
        cluster.healLinks();
        cluster.awaitCalm();
        cluster.holdfast(0, "arm");
        assertThat(cluster.events(GuestEvent.RunnerDischarged.class)).isEmpty();
    }

    /** A broker that is cut off from the others goes on answering as the leader, with the log as it was. */
    private void readBesideADeposedLeader() {
        String leader = new Leaders(cluster).awaitTogether();
        cluster.cutOff(leader);
        cluster.awaitLiveness(leader, Liveness.SUSPECT);
        for (int read = 0; read < READS; read++) {
            assertThat(cluster.json(0, "status").getFirst().get("nodes"))
                    .filteredOn(node -> leader.equals(node.get("node").asText()))
                    .extracting(node -> node.get("liveness").asText())
                    .containsExactly("suspect");
        }
        cluster.holdfast(0, "audit");
        cluster.healLinks();
        cluster.awaitCalm();
    }

    private String metrics(String node) {
        return Compose.answer(cluster.httpOf(node), "/metrics");
    }

    private void expectNoHarm() throws Exception {
        assertThat(cluster.events(NodeEvent.NodeFenced.class)).isEmpty();
        assertThat(cluster.load().rowsAcknowledged()).isPositive();
        assertThat(cluster.load().check(PATIENCE).rowsLost()).isZero();
    }

    private void add(String name, String rules) throws IOException {
        Path file = Files.writeString(cluster.folder().resolve(name + ".yaml"), """
                name: %s
                command: [sleep, "3600"]
                port: 9000
                probe: {kind: command, command: ["true"]}
                replication: {interval: 3s}
                %s
                """.formatted(name, rules));
        cluster.holdfast(0, "guest", "add", file.toString());
    }

    private void allow(String more) throws IOException {
        for (String node : NODES) {
            AtomicFile.replace(
                    cluster.processes().folder().node(node).hostYaml(),
                    "poweroff: touch '%s'\nreboot: touch '%<s'\n%s\n".formatted(mark(node), more));
        }
    }

    private Path mark(String node) {
        return cluster.folder().resolve(node + "-goes-down");
    }

    private void awaitStatus(String text) {
        cluster.await(text, PATIENCE, () -> cluster.holdfast("status").text().contains(text));
    }

    private void awaitAll() {
        cluster.await(
                "all three answer",
                PATIENCE,
                () -> cluster.state()
                        .filter(state -> state.guests().values().stream()
                                        .filter(GuestFindings::answers)
                                        .count()
                                == 3)
                        .isPresent());
        Map<String, GuestState> guests = cluster.state().orElseThrow().guests();
        assertThat(guests.get("cache").lastWriter().node())
                .isEqualTo(guests.get("web").lastWriter().node())
                .isNotEqualTo(cluster.owner());
    }
}
