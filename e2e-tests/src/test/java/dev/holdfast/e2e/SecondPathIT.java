package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.Ports;
import dev.holdfast.core.node.Timing;
import dev.holdfast.lab.evidence.DoubleRunChecker;
import dev.holdfast.lab.evidence.DoubleRunReport;
import dev.holdfast.operations.local.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * A program and a mirrored database on node a, under load, while the nodes' switch is away. The second path is the guests' network
 * first, then the direct cables of docs/networks.md. Both are given to the running cluster.
 */
@Tag("release")
@NeedsMachines
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SecondPathIT {
    private static final List<String> NODES = LabMachines.VOTERS;
    private static final Duration AWAY = Duration.ofSeconds(Long.getLong("seconds", 40));
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final Duration BEYOND_SILENCE = Duration.ofSeconds(10);
    private static final String EVIDENCE = "/var/tmp/evidence";

    private LabMachines lab;
    private CountingGuest counter;
    private LabDatabase database;

    @BeforeAll
    void startClusterWithOnePath() throws Exception {
        lab = new LabMachines("a", "b", "c", "client");
        lab.install(LabMachines.PACKAGE, "a", "b", "c");
        LabProcess create = lab.start("a", "holdfast create clinic");
        String join = create.awaitOutput(LabMachines.JOIN);
        for (LabProcess each : List.of(lab.start("b", join), lab.start("c", join), create)) {
            assertThat(each.await(0))
                    .contains("Second path between the nodes: 10.88.0.0/24.")
                    .doesNotContain("UDP");
        }
        awaitGuardsOn("10.77.0", "10.88.0");
        // These machines share the host's disk, which may be well filled.
        NODES.forEach(node -> lab.run(
                node, "ip address flush dev eth1; echo 'diskWarnsAt: 100' >> /var/lib/holdfast/$HOSTNAME/node.yaml"));
        awaitGuardsOn("10.77.0");

        database = new LabDatabase(lab);
        database.makeBridges();
        lab.run("client", "ip address flush dev eth1 && ip address add 10.88.0.9/24 dev br0");
        counter = new CountingGuest(lab);
        String witnessed = "command: [/bin/sh, /usr/share/doc/holdfast/examples/witnessed-guest.sh, " + EVIDENCE + ", ";
        String file =
                lab.run("client", "cat counter.yaml").replace("eth1", "br0").replace("command: [", witnessed);
        lab.write("a", "counter.yaml", file + "nodes: {preferred: [a]}\n");
        lab.run("a", "holdfast guest add counter.yaml");
        database.add();
        assertThat(counter.awaitAnswer()).isEqualTo("a");
        awaitWell();
    }

    @AfterAll
    void removeMachines() {
        try (LabMachines _ = lab) {
            NODES.forEach(node ->
                    lab.run(node, "grep -h 'promises\\|Replication ' /var/lib/holdfast/*/logs/*.log | tail -n 20"));
            lab.run("b", "holdfast events --all && holdfast replay");
        }
    }

    @Test
    @Order(1)
    void theGuestsNetworkKeepsThemRunning() {
        // Node a has the counter's address too, which is no path.
        awaitGuardsOn("10.0.2", "10.77.0");

        withoutTheSwitch("the guests' network", "eth0");
    }

    @Test
    @Order(2)
    void directCablesKeepThemRunningAndTheMirrorWriting() throws IOException {
        lab.wire("a", "eth2", "b", "eth2");
        lab.wire("a", "eth3", "c", "eth2");
        lab.wire("b", "eth3", "c", "eth3");
        for (String words : List.of("/30", "replication: {network")) {
            Transcript.block("networks.md", words).forEach(entry -> lab.run(entry.machine(), entry.command()));
        }
        NODES.forEach(node -> await(node, "[ $(ss -Hltun src 10.99.0.0/16 | wc -l) = 4 ]"));

        // A mirror keeps its connection until that breaks.
        lab.run("a", "holdfast guest set db replication.mode=snapshots");
        await("a", "! " + connectedTo("10.77.0.0/24"));
        lab.run("a", "holdfast guest set db replication.mode=synchronous");
        await("a", connectedTo("10.99.0.0/16"));
        awaitWell();

        assertThat(withoutTheSwitch("direct cables", "br0"))
                .as("seconds that writes waited")
                .isLessThan(1);
    }

    @Test
    @Order(3)
    void replicationGoesOnWithoutItsCables() {
        double waited = database.longestWait(() -> {
            List.of("b", "c").forEach(node -> lab.run(node, "ip link set eth2 down"));
            await("a", connectedTo("10.77.0.0/24"));
            await("a", "holdfast status | grep -q 'in sync'");
            lab.run("a", "holdfast replicate now " + CountingGuest.NAME);
        });
        System.out.printf("measured: without replication's cables, writes waited %.2f s%n", waited);
        List.of("b", "c").forEach(node -> lab.run(node, "ip link set eth2 up"));
        awaitWell();
    }

    @Test
    @Order(4)
    void anUpgradeBySystemdsReloadTouchesNoGuest() {
        String before = guestsOn("a");
        double[] silence = {0};

        double waited = database.longestWait(() -> silence[0] = counter.longestWait(() -> NODES.forEach(node -> {
            String process = "pgrep -f '[N]odeMain'";
            String old = lab.run(node, process);
            lab.install(LabMachines.PACKAGE, node);
            lab.run(node, "systemctl reload holdfast@" + node);
            assertThat(lab.run(node, process)).isNotBlank().isNotEqualTo(old);
            await("a", "holdfast status | grep -q 'in sync'");
        })));

        System.out.printf(
                "measured: in three reloads the program was silent for %.2f s, writes waited %.2f s%n",
                silence[0], waited);
        assertThat(guestsOn("a")).isEqualTo(before);
        assertThat(silence[0]).as("seconds that the program was silent").isLessThan(1);
    }

    @Test
    @Order(5)
    void aNodeWithoutAnyPathIsFailedOverAsEver(@TempDir Path evidence) throws IOException {
        double cutAt = Double.parseDouble(
                lab.run("a", "for card in 0 1 2 3; do ip link set eth$card down; done; cut -d ' ' -f 1 /proc/uptime")
                        .strip());
        String next = counter.awaitAnswerOfAnyBut("a");

        assertThat(guestsOn("a")).isEmpty();
        String startedAt = lab.run(next, "grep -m 1 ' start ' " + EVIDENCE + "/counter.log | cut -d ' ' -f 1");
        Duration took = Duration.ofNanos(Long.parseLong(startedAt.strip()) - (long) (cutAt * 1e9));
        System.out.printf("measured: started on %s %d ms after all paths were cut%n", next, took.toMillis());
        assertThat(took).isLessThan(Timing.DEFAULT.silenceUntilFenced().plus(BEYOND_SILENCE));

        // The machines share their clock.
        Files.writeString(evidence.resolve("counter.log"), evidenceOn("a") + evidenceOn(next));
        assertThat(DoubleRunChecker.check(evidence)).isEqualTo(new DoubleRunReport(2, List.of(), 0));
    }

    /**
     * Returns the seconds that the database's writes waited.
     *
     * @param closed the guards hear nothing on this interface meanwhile
     */
    private double withoutTheSwitch(String path, String closed) {
        String rule = " INPUT -i " + closed + " -p udp --dport " + Ports.GUARD + " -j DROP";
        String before = guestsOn("a");
        assertThat(before).contains("qemu-system", "counter.py");
        double[] silence = {0};
        double waited = database.longestWait(() -> silence[0] = counter.longestWait(() -> {
            NODES.forEach(node -> lab.run(node, "iptables -A" + rule));
            NODES.forEach(node -> lab.cable(node, "eth0", false));
            Waiting.pause(AWAY);
            NODES.forEach(node -> lab.cable(node, "eth0", true));
            NODES.forEach(node -> lab.run(node, "iptables -D" + rule));
            awaitWell();
        }));
        System.out.printf(
                "measured: %d s on %s: the program was silent for %.2f s, writes waited %.2f s%n",
                AWAY.toSeconds(), path, silence[0], waited);

        assertThat(guestsOn("a")).isEqualTo(before);
        assertThat(lab.run("a", "holdfast events --all --output json | grep -o 'NodeJoined\\|NodeFenced' | sort -u"))
                .isEqualTo("NodeJoined\n");
        assertThat(silence[0]).as("seconds that the program was silent").isLessThan(1);
        return waited;
    }

    private String guestsOn(String node) {
        return lab.run(node, "pgrep -af '[q]emu-system-x86|^/usr/bin/python3 .*[c]ounter.py' | cut -c 1-100");
    }

    private String evidenceOn(String node) {
        LabProcess read = lab.start(node, "cat " + EVIDENCE + "/counter.log");
        assertThat(read.exitCode()).isZero();
        return read.output().substring(0, read.output().lastIndexOf('\n') + 1);
    }

    /** Whether a connection of replication lasts: that of a transfer does not. */
    private static String connectedTo(String network) {
        String list =
                "ss -Htn state established dst " + network + " dport = :" + Ports.REPLICATION + " | awk '{print $3}'";
        return "{ " + list + "; sleep 2; " + list + "; } | sort | uniq -d | grep -q .";
    }

    /** A guard listens in a network once it knows another guard there. */
    private void awaitGuardsOn(String... networks) {
        String listed = "ss -Hlun sport = :" + Ports.GUARD + " | awk '{print $4}' | cut -d . -f 1-3 | sort | xargs";
        NODES.forEach(node -> await(node, "[ \"$(" + listed + ")\" = '" + String.join(" ", networks) + "' ]"));
    }

    private void awaitWell() {
        await("a", "holdfast status > status; grep -q '^All is well' status && grep -q 'in sync' status");
    }

    private void await(String node, String line) {
        assertThat(Waiting.until(() -> lab.succeeds(node, line), PATIENCE, Duration.ofSeconds(2)))
                .as(() -> node + "# " + line + "\n" + lab.run(node, "ss -ltun; holdfast status; true"))
                .isTrue();
    }
}
