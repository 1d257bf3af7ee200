package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.config.Ports;
import dev.holdfast.operations.local.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Hosts with direct cables as their second path, and a guest that a client asks all the time (rule V7). */
@NullMarked
@Tag("release")
@NeedsMachines
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MainCableIT {

    private static final List<String> NODES = LabMachines.VOTERS;
    private static final int ROUNDS = Integer.getInteger("rounds", 4);
    private static final double MOST_SECONDS_LATER = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final LabMachines lab;
    private final CountingGuest counter;

    MainCableIT() {
        lab = new LabMachines("a", "b", "c", "client");
        counter = new CountingGuest(lab);
    }

    @BeforeAll
    void startCluster() throws IOException {
        lab.install(LabMachines.PACKAGE, "a", "b", "c");
        LabProcess create = lab.start("a", "holdfast create clinic");
        String join = create.awaitOutput(LabMachines.JOIN);
        List.of(lab.start("b", join), lab.start("c", join), create).forEach(each -> each.await(0));
        // These machines share the host's disk, which may be well filled.
        NODES.forEach(node -> lab.run(node, "echo 'diskWarnsAt: 100' >> /var/lib/holdfast/$HOSTNAME/node.yaml"));
        lab.wire("a", "eth2", "b", "eth2");
        lab.wire("a", "eth3", "c", "eth2");
        lab.wire("b", "eth3", "c", "eth3");
        Transcript.block("networks.md", "/30").forEach(entry -> lab.run(entry.machine(), entry.command()));
        NODES.forEach(node -> await(node, "[ $(ss -Hlun src 10.99.0.0/16 | wc -l) = 2 ]"));
        lab.write(
                "a",
                "counter.yaml",
                lab.run("client", "cat counter.yaml") + "maxDataLoss: 10s\nnodes: {preferred: [a]}\n");
        lab.run("a", "holdfast guest add counter.yaml");
    }

    @AfterAll
    void removeMachines() {
        try (lab) {
            lab.run("b", "holdfast events --all | grep -i 'promise\\|suspected\\|fenced\\|recovered'; holdfast replay");
        }
    }

    @Test
    @Order(1)
    void theMainCableCostsLittleMoreWithASecondPathThanWithout() {
        List<Double> withSecondPath = new ArrayList<>();
        List<Double> without = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            withSecondPath.add(failoverWithout("0 1"));
            without.add(failoverWithout("0 1 2 3"));
        }

        System.out.println(
                "measured: silent for " + withSecondPath + " s with a second path, and for " + without + " s without");
        assertThat(mean(withSecondPath) - mean(without)).isLessThanOrEqualTo(MOST_SECONDS_LATER);
    }

    /** The nodes' card and the guests' card go at once, as if they were one. */
    private double failoverWithout(String cards) {
        if (!counter.awaitAnswer().equals("a")) {
            awaitWell();
            lab.run("b", "holdfast guest switchover counter --to a --wait");
        }
        // Until a run has its first replica, its loss is unknown, and with maxDataLoss a failover waits for a person.
        lab.run("b", "holdfast replicate now counter");
        awaitWell();
        double seconds = counter.failoverFrom(
                "a", () -> lab.run("a", "for card in " + cards + "; do ip link set eth$card down; done"));
        lab.run("a", "for card in " + cards + "; do ip link set eth$card up; done");
        return Math.round(seconds * 10) / 10.0;
    }

    private static double mean(List<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
    }

    @Test
    @Order(2)
    void twoGuardsWithoutAPathAreStillAFindingAfterBothHaveRestarted() {
        awaitWell();
        List<String> addressesOfB = List.of(lab.run("b", "hostname -I").strip().split(" "));
        for (String address : addressesOfB) {
            lab.run("a", "iptables -A INPUT -s " + address + " -p udp --dport " + Ports.GUARD + " -j DROP");
        }

        for (String node : List.of("a", "b")) {
            lab.run(node, "systemctl restart holdfast@" + node);
            await("c", "holdfast status > status; ! grep -q 'Node " + node + " ' status");
        }

        await("c", "holdfast status | tr -s ' \\n' ' ' | grep -q 'from a to b at every address'");
        assertThat(lab.start("c", "holdfast settings set --profile rapid").await(1))
                .contains("needs a path between all guards");
    }

    private void awaitWell() {
        await("b", "holdfast status > status; grep -q '^All is well' status");
    }

    private void await(String node, String line) {
        assertThat(Waiting.until(() -> lab.succeeds(node, line), PATIENCE, Duration.ofSeconds(2)))
                .as(() -> node + "# " + line + "\n" + lab.run(node, "holdfast status; true"))
                .isTrue();
    }
}
