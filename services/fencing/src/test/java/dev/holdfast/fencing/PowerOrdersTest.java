package dev.holdfast.fencing;

import static dev.holdfast.fencing.FakeDevices.BMC;
import static dev.holdfast.fencing.FakeDevices.PDU;
import static dev.holdfast.fencing.FakeHost.FIRST;
import static dev.holdfast.fencing.FakeHost.LAST_OFFSET;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.event.FenceEvent.FencingWithdrawn;
import dev.holdfast.core.event.FenceEvent.PowerOnNode;
import dev.holdfast.core.event.NodeEvent.NodeSuspected;
import dev.holdfast.core.event.NodeEvent.SuspicionCleared;
import dev.holdfast.core.fence.CutPurpose;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.message.PowerOnReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.Liveness;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PowerOrdersTest {

    private static final Duration BEGIN_BY = Duration.ofSeconds(7);

    private final FakeHost host = new FakeHost().tested("a", BMC, PDU);
    private final FakeDevices devices = new FakeDevices();
    private final Map<String, PowerOrders.Heard> heard = new ConcurrentHashMap<>();
    private PowerOrders orders = withHeadStart(Duration.ofHours(1));

    @AfterEach
    void end() {
        orders.end();
    }

    @Test
    void theFirstLevelProvesAndTheSecondIsNotSwitched() throws Exception {
        orders.see(cut(7, "bmc", "pdu"));

        FenceReport report = report();
        assertThat(report)
                .isEqualTo(new FenceReport("a", FIRST, true, "b", "power read as off", 7, "bmc", report.took()));
        assertThat(devices.runs).filteredOn(run -> run.endsWith("bmc")).containsExactly("OFF bmc", "STATUS bmc");
        assertThat(devices.off).containsOnly("bmc");
    }

    @Test
    void theNextLevelStartsAtOnceWhenOneFails() throws Exception {
        devices.failing.add("bmc");
        orders.see(cut(7, "bmc", "pdu"));

        assertThat(report().level()).isEqualTo("pdu");
        assertThat(devices.runs)
                .filteredOn(run -> run.contains("pdu"))
                .containsExactly("STATUS pdu4", "STATUS pdu12", "OFF pdu4", "OFF pdu12", "STATUS pdu4", "STATUS pdu12");
    }

    @Test
    void aLevelThatHangsIsOvertakenAndKilledBeforeTheReport() throws Exception {
        orders = withHeadStart(Duration.ofMillis(10));
        devices.hanging.add("bmc");
        orders.see(cut(7, "bmc", "pdu"));

        assertThat(report().level()).isEqualTo("pdu");
        assertThat(devices.runs).contains("killed bmc");
    }

    @Test
    void withoutAProofTheReportSaysWhatEachLevelDid() throws Exception {
        devices.failing.add("bmc");
        devices.off.add("pdu12");
        orders.see(cut(7, "bmc", "pdu"));

        FenceReport report = report();
        assertThat(report.confirmedOff()).isFalse();
        assertThat(report.detail()).startsWith("bmc: no answer; pdu: outlet 12: read as off before it was switched");
        assertThat(devices.runs).doesNotContain("OFF pdu4");
    }

    @Test
    void aHeartbeatOfTheVictimKillsTheAgent() throws Exception {
        devices.hanging.add("bmc");
        orders.see(cut(7, "bmc"));
        devices.await("OFF bmc");
        heard.put("a", new PowerOrders.Heard(FIRST, LAST_OFFSET + 1));

        assertThat(report().detail()).isEqualTo("the node sent a heartbeat after the order");
        assertThat(devices.runs).containsExactly("OFF bmc", "killed bmc");
    }

    @Test
    void nothingIsSwitchedWithoutALeaseOrAfterAHeartbeat() throws Exception {
        host.lease = false;
        host.clock = BEGIN_BY;
        orders.see(cut(7, "bmc"));
        assertThat(report().detail()).contains("holds no lease");
        host.clock = Duration.ZERO;

        host.lease = true;
        heard.put("a", new PowerOrders.Heard(FIRST, LAST_OFFSET + 1));
        orders.see(cut(8, "bmc"));
        assertThat(report().confirmedOff()).isFalse();
        assertThat(devices.runs).isEmpty();
    }

    @Test
    void anOrderThatIsReadAfterALongPauseSwitchesNothingThoughTheLeaseIsBack() throws Exception {
        host.clock = BEGIN_BY;

        orders.see(cut(7, "bmc"));
        assertThat(report().detail()).contains("too late");
        orders.see(new PowerOnNode("a", 8, "b", FIRST, List.of("bmc"), "", BEGIN_BY));

        assertThat(((PowerOnReport) host.reports.take()).detail()).contains("too late");
        assertThat(devices.runs).isEmpty();
    }

    @Test
    void aLongPauseInTheMiddleOfAnOrderEndsIt() throws Exception {
        devices.hanging.add("bmc");
        orders.see(cut(7, "bmc", "pdu"));
        devices.await("OFF bmc");

        host.clock = host.logPatience();

        assertThat(report().detail()).contains("stood still");
        assertThat(devices.runs).contains("killed bmc").doesNotContain("OFF pdu4");
    }

    @Test
    void anOrderWaitsForALeaseThatIsOutForAMoment() throws Exception {
        host.lease = false;
        orders.see(cut(7, "bmc"));
        host.clockReadings.acquire(3);
        assertThat(devices.runs).isEmpty();

        host.lease = true;

        assertThat(report().confirmedOff()).isTrue();
    }

    @Test
    void aWithdrawnOrderIsStoppedAndNotAnswered() throws Exception {
        devices.hanging.add("bmc");
        orders.see(cut(7, "bmc"));
        devices.await("OFF bmc");
        orders.see(new FencingWithdrawn("a", 7, "a is already fenced", false));
        devices.await("killed bmc");

        orders.see(cut(9, "pdu"));
        assertThat(report().order()).isEqualTo(9);
        assertThat(host.reports).isEmpty();
    }

    @Test
    void theEndOfTheIncarnationKillsItsAgents() throws Exception {
        devices.hanging.add("bmc");
        orders.see(cut(7, "bmc"));
        devices.await("OFF bmc");
        orders.end();

        devices.await("killed bmc");
    }

    @Test
    void ordersForOthersAndOrdersReadAgainAreIgnored() throws Exception {
        orders.see(new FenceNode("a", FIRST, "", 5, "c", FIRST, LAST_OFFSET, List.of("pdu"), CutPurpose.FAILURE));
        orders.see(new FenceNode(
                "a", FIRST, "", 6, "b", new Incarnation(1, 2), LAST_OFFSET, List.of("pdu"), CutPurpose.FAILURE));
        orders.see(cut(7, "bmc"));
        orders.see(cut(7, "bmc"));
        assertThat(report().order()).isEqualTo(7);
        orders.see(cut(7, "bmc"));
        orders.see(new PowerOnNode("a", 8, "b", FIRST, List.of("bmc"), ""));

        assertThat(host.reports.take()).isEqualTo(new PowerOnReport("a", 8, "b", true, "power read as on"));
        assertThat(devices.runs).containsExactly("OFF bmc", "STATUS bmc", "ON bmc", "STATUS bmc");
    }

    @Test
    void onlyATestCutsANodeThatBeatsByAnUntestedLevel() throws Exception {
        host.untested(
                "a", new FenceLevel("bmc", "fence_ipmilan", Map.of("ip", "other"), Map.of(), List.of(), BMC.timeout()));
        orders.see(cut(7, "bmc"));
        assertThat(report().detail()).isEqualTo("this node knows no such tested level");

        heard.put("a", new PowerOrders.Heard(FIRST, LAST_OFFSET + 5));
        orders.see(new FenceNode("a", FIRST, "", 8, "b", FIRST, LAST_OFFSET, List.of("bmc"), CutPurpose.TEST));
        assertThat(report().confirmedOff()).isTrue();
    }

    @Test
    void whatWasReadSinceTheSuspicionIsNotReadAgain() throws Exception {
        orders.see(new NodeSuspected("a", FIRST, LAST_OFFSET));
        devices.await("STATUS pdu12");
        orders.see(cut(7, "pdu"));

        assertThat(report().confirmedOff()).isTrue();
        assertThat(devices.runs).filteredOn("STATUS pdu4"::equals).hasSize(2);
    }

    @Test
    void whatWasReadInAnEarlierSuspicionDoesNotCount() throws Exception {
        orders.see(new NodeSuspected("a", FIRST, LAST_OFFSET));
        devices.await("STATUS pdu12");
        orders.see(new SuspicionCleared("a", FIRST));
        devices.off.add("pdu4");
        orders.see(cut(7, "pdu"));

        assertThat(report().confirmedOff()).isFalse();
    }

    @Test
    void anOutletThatFailsDoesNotKeepTheOthersOff() throws Exception {
        devices.off.addAll(List.of("bmc", "pdu4", "pdu12"));
        devices.failing.add("pdu4");
        orders.see(new PowerOnNode("a", 8, "b", FIRST, List.of("bmc", "pdu"), ""));

        assertThat(host.reports.take()).isEqualTo(new PowerOnReport("a", 8, "b", false, "pdu: outlet 4: no answer"));
        assertThat(devices.off).containsOnly("pdu4");
    }

    @Test
    void anOrderThatIsReadJustBeforeItsIncarnationBeginsIsCarriedOut() throws Exception {
        host.set("a", Liveness.SUSPECT);
        try (FenceService service = new FenceService(devices)) {
            service.see(new Decision(7, null, cut(7, "bmc")));
            service.begin(host);
            assertThat(report().confirmedOff()).isTrue();
        }
    }

    private PowerOrders withHeadStart(Duration headStart) {
        return new PowerOrders(host, devices, heard, headStart, () -> {});
    }

    private FenceReport report() throws InterruptedException {
        return (FenceReport) host.reports.take();
    }

    private static FenceNode cut(long number, String... levels) {
        return new FenceNode(
                "a", FIRST, "silent", number, "b", FIRST, LAST_OFFSET, List.of(levels), CutPurpose.FAILURE, BEGIN_BY);
    }
}
