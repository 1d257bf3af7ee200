package dev.holdfast.core.decide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.health.Finding;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What people are told when a node cannot be cut, or stays off. */
class FenceAlertsTest {

    private final Cluster cluster = Cluster.withDbOnA();

    @Test
    void aNodeWithoutAUsableLevelIsAFindingAtOnceAndAnAlertAfterAQuarterOfAnHour() {
        new Devices(cluster).withOwnBmc("a").withOwnBmc("c");
        AlertedCluster alerted = new AlertedCluster(cluster);
        String says = "Node b has no usable fence level: only its silence fences it (bmc: it was never tested)";
        assertThat(findings()).containsExactly(says);

        alerted.passes(14 * 60);
        assertThat(alerted.messages()).isEmpty();
        alerted.passes(2 * 60);

        assertThat(alerted.subjects()).containsExactly("Trouble with the power fencing of node b");
        assertThat(alerted.messages().getFirst().toString()).contains(says);
    }

    @Test
    void aTestedLevelThatNoOtherNodeCanReadIsNotUsable() {
        Devices devices = new Devices(cluster).withOwnBmc("a").withOwnBmc("b").withOwnBmc("c");

        devices.read("b", "bmc", "a", Power.UNKNOWN, null);
        assertThat(findings()).isEmpty();
        devices.read("b", "bmc", "c", Power.UNKNOWN, null);

        assertThat(findings()).singleElement().asString().endsWith("(bmc: no other node reads its power as on)");
    }

    @Test
    void aNodeThatTheSettingsLeaveOutIsNoFinding() {
        new Devices(cluster).withOwnBmc("a").withOwnBmc("c").set("b");

        assertThat(findings()).isEmpty();
    }

    @Test
    void aNodeThatStaysOffIsAFinding() {
        Devices devices = new Devices(cluster, null, Duration.ZERO)
                .withOwnBmc("a")
                .withOwnBmc("b")
                .withOwnBmc("c");
        cluster.crashUntilSuspect("a");
        devices.await(FenceEvent.FenceNode.class);

        devices.prove();

        assertThat(findings())
                .singleElement()
                .asString()
                .startsWith("Node a is not switched on again: powerOnAfter is never");
    }

    private List<String> findings() {
        return ClusterHealth.of(Cluster.facts(cluster.state(), Duration.ZERO)).findings().stream()
                .filter(finding -> finding.area() == Finding.Area.FENCING)
                .map(Finding::says)
                .toList();
    }
}
