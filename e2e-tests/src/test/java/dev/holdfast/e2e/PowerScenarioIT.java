package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.lab.power.Bmcs;
import dev.holdfast.simulator.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scenarios of power fencing on real processes, with real agents. In this order, each level is tested once. */
@Tag("release")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PowerScenarioIT {

    private static final String VICTIM = "a";

    private Machines machines;
    private PowerDevices devices;

    /** What a test does with the stage that is set. */
    private interface Play {
        void on(RealStage stage, TestCluster cluster) throws Exception;
    }

    @BeforeAll
    void toolsAreThere() {
        assumeTrue(Bmcs.areInstalled(), "PowerScenarioIT " + Bmcs.INSTALL);
        assumeTrue(Files.isExecutable(Pdu.SERVER), "PowerScenarioIT needs snmpd: apt install snmp snmpd");
        SharedMachines.end();
    }

    @AfterAll
    void stop() {
        SharedMachines.end();
        if (devices != null) {
            devices.close();
        }
    }

    @Test
    @Order(1)
    void aStallOfTheLogCutsNobody() throws Exception {
        play("log-stalls-nobody-is-cut", (stage, cluster) -> {
            int cuts = devices.cutsOfRunningNodes();
            stage.play();
            cluster.awaitCalm();
            assertThat(devices.cutsOfRunningNodes()).isEqualTo(cuts);
        });
    }

    /** A real node takes longer to reach the log again than the PDU to switch, so the PDU is slow here. */
    @Test
    @Order(2)
    void aNodeThatIsHeardAgainKeepsItsPower() throws Exception {
        play("cut-node-beats-again", (stage, cluster) -> {
            devices.pdu().standStill();
            try {
                stage.play();
            } finally {
                devices.pdu().goOn();
            }
            cluster.awaitCalm();
            assertThat(devices.pdu().feedsTwice(VICTIM)).isTrue();
        });
    }

    @Test
    @Order(3)
    void theLeaderOfTheLogIsCutToo() throws Exception {
        play("worst-pulled-with-power-fencing", (stage, cluster) -> {
            new Leaders(cluster).gatherOn(VICTIM);
            stage.play();
        });
    }

    @ParameterizedTest
    @Order(4)
    @ValueSource(
            strings = {
                "power-cut-bmc-silent-pdu-proves",
                "power-cut-by-bmc",
                "power-cut-fails-silence-fences",
                "power-restored",
                "agent-node-dies-too"
            })
    void whatAScenarioExpectsOfRealProcessesHappensToThem(String name) throws Exception {
        play(name, (stage, _) -> stage.play());
    }

    private void play(String name, Play play) throws Exception {
        Scenario scenario = RealStage.read(name);
        try (TestCluster cluster = RealStage.clusterOf(scenario)) {
            equip(cluster);
            devices.putToUse(cluster, VICTIM, scenario.setting().fencing());
            RealStage stage = RealStage.set(cluster, scenario, devices::perform);
            try {
                play.on(stage, cluster);
                cluster.awaitAnswering();
            } finally {
                devices.reset();
            }
            cluster.healLinks();
            cluster.bringUp();
            cluster.awaitCalm();
            stage.proveSafety();
        }
    }

    private void equip(TestCluster cluster) throws IOException {
        if (!cluster.machines().equals(machines)) {
            if (devices != null) {
                devices.close();
            }
            devices = new PowerDevices(cluster);
            machines = cluster.machines();
        }
    }
}
