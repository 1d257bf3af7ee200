package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.lab.power.Bmcs;
import dev.holdfast.lab.power.Chassis;
import dev.holdfast.view.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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

/** Power fencing with the real fence_ipmilan and ipmitool. Each node has an ipmi_sim whose switch kills and starts its processes. */
@Order(97)
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FenceAgentIT {

    private static final Duration LONG = Duration.ofMinutes(2);

    private TestCluster cluster;
    private Bmcs bmcs;
    /** The one node whose level is tested. The others are fenced by silence only. */
    private String victim;

    @BeforeAll
    void start() {
        assumeTrue(Bmcs.areInstalled(), "FenceAgentIT " + Bmcs.INSTALL);
        cluster = TestCluster.withDatabase("fence-agent", Duration.ofSeconds(3));
        bmcs = Bmcs.start(cluster.processes(), Duration.ZERO);
        victim = cluster.owner();
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            try (TestCluster _ = cluster;
                    Bmcs _ = bmcs) {
                if (cluster.holdfast("fence", "unset").code() != ExitCode.OK) {
                    cluster.keepFromOthers();
                }
            }
        }
    }

    @Test
    @Order(1)
    @Tag("release")
    void aTestNamesTheNodeThatAWrongAddressBelongsTo() {
        String other = cluster.machines().config().nodes().stream()
                .filter(node -> !node.equals(victim))
                .findFirst()
                .orElseThrow();
        Path swapped = bmcs.file("1s", node -> node.equals(victim) ? other : node.equals(other) ? victim : node);
        cluster.holdfast(ExitCode.OK, "fence", "set", swapped.toString());

        assertThat(cluster.holdfast(ExitCode.FAILED, "fence", "test", victim))
                .contains(other + " fell silent, not " + victim);

        cluster.awaitCalm();
        cluster.proveSafety();
    }

    @Test
    @Order(2)
    void aTestMovesTheGuestAwayCutsThePowerAndBringsTheNodeBack() {
        cluster.holdfast(
                ExitCode.OK, "fence", "set", bmcs.file("1s", node -> node).toString());
        int cuts = bmcs.cutsOfRunningNodes();

        assertThat(cluster.holdfast(ExitCode.OK, "fence", "test", victim)).contains("bmc of " + victim + " is tested");

        assertThat(bmcs.cutsOfRunningNodes()).isEqualTo(cuts + 1);
        assertThat(chassis().cuts()).hasSize(1);
        assertThat(cluster.owner()).isNotEqualTo(victim);
    }

    @Test
    @Order(3)
    void aNodeThatIsCutOffLosesItsPowerItsGuestRunsElsewhereAndItIsSwitchedOnAgain() {
        cluster.awaitCalm();
        cluster.moveTo(victim);
        cluster.beginLoad();
        int cuts = chassis().cuts().size();

        cluster.cutOff(victim);
        cluster.awaitAnsweringElsewhere(victim);
        cluster.healLinks();

        assertThat(chassis().cuts().get(cuts).wasRunning()).isTrue();
        assertThat(lastFence().proof()).matches("power read off by [abc] over bmc, order \\d+, .*");
        assertThat(cluster.holdfast(ExitCode.OK, "why", victim)).contains("over bmc");
        cluster.await(
                victim + " is switched on by its BMC",
                LONG,
                () -> cluster.processes().node(victim).isOn());
        cluster.awaitCalm();
        assertThat(cluster.holdfast(ExitCode.OK, "receipt", cluster.database())).contains("bmc");
        cluster.load().close();
        cluster.proveSafety();
    }

    @Test
    @Order(4)
    @Tag("release")
    void aPersonReadsTheLevelsAndSwitchesANodeOffAndOn() {
        cluster.holdfast(
                ExitCode.OK, "fence", "set", bmcs.file("1s", node -> node).toString());
        cluster.holdfast(ExitCode.OK, "fence", "test", victim);
        assertThat(cluster.holdfast(ExitCode.OK, "fence", "check"))
                .containsPattern(victim + " +bmc +fence_ipmilan +on");
        assertThat(cluster.holdfast(ExitCode.OK, "fence", "list")).contains("fence_ipmilan");
        cluster.moveTo(victim);
        assertThat(cluster.holdfast(ExitCode.FAILED, "fence", "off", victim)).contains("--with-guests");

        cluster.holdfast(ExitCode.OK, "fence", "off", victim, "--with-guests");

        assertThat(cluster.processes().node(victim).processes()).isEmpty();
        cluster.awaitAnsweringElsewhere(victim);
        cluster.holdfast(ExitCode.OK, "fence", "on", victim);
        cluster.awaitCalm();
    }

    @Test
    @Order(5)
    void aPulledPlugTakesTheBmcAlongAndTheSilenceFences() {
        cluster.moveTo(victim);
        int orders = cluster.events(FenceNode.class).size();
        bmcs.of(victim).unplug();
        cluster.kill(victim);

        cluster.awaitLiveness(victim, Liveness.FENCED);

        assertThat(cluster.events(FenceNode.class)).hasSizeGreaterThan(orders);
        assertThat(lastFence().proof()).startsWith("silent since offset");
        bmcs.of(victim).plugIn();
        cluster.start(victim);
        cluster.awaitCalm();
        cluster.proveSafety();
    }

    @Test
    @Order(6)
    void thePasswordIsInNoLogAndOnNoTopic() throws IOException {
        for (String node : cluster.machines().config().nodes()) {
            Path folder = cluster.processes().folder().node(node).root();
            try (var files = Files.find(
                    folder,
                    3,
                    (file, kind) -> kind.isRegularFile() && file.toString().endsWith(".log"))) {
                List<Path> logs = files.toList();
                assertThat(logs).anyMatch(file -> file.toString().contains("fence.reports"));
                for (Path log : logs) {
                    assertThat(Files.readString(log, StandardCharsets.ISO_8859_1)
                                    .contains(bmcs.password()))
                            .as("the password is in %s", log)
                            .isFalse();
                }
            }
        }
    }

    private Chassis chassis() {
        return bmcs.of(victim).chassis();
    }

    private NodeFenced lastFence() {
        return cluster.events(NodeFenced.class).stream()
                .filter(fenced -> fenced.node().equals(victim))
                .toList()
                .getLast();
    }
}
