package dev.holdfast.core.decide.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Devices;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.ClusterEvent.SettingsRefused;
import dev.holdfast.core.event.FenceEvent.FencingWithdrawn;
import dev.holdfast.core.event.FenceEvent.PowerLeftOff;
import dev.holdfast.core.event.FenceEvent.PowerOnNode;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.PowerOnReport;
import dev.holdfast.core.state.Liveness;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Rule F11, and switching by hand. */
class PowerOnRulesTest {

    private final Cluster cluster = Cluster.withDbOnA();
    private final Devices devices = new Devices(cluster).withOwnBmc("a");

    private void cutAndProven() {
        cluster.crashUntilSuspect("a");
        devices.prove();
    }

    private void powerOnAfter(Duration time) {
        devices.set(new FencingSettings(
                null, time, null, cluster.state().settings().fencing().nodes()));
    }

    @Test
    void aFencedNodeIsSwitchedOnOnceAfterTheSetTime() {
        cutAndProven();
        Duration fenced = cluster.world();

        assertThat(devices.await(PowerOnNode.class).levels()).containsExactly("bmc");
        assertThat(cluster.world().minus(fenced)).isBetween(Duration.ofSeconds(30), Duration.ofSeconds(32));
        devices.switchOn(true);
        cluster.beatsFor(Duration.ofMinutes(1));

        assertThat(cluster.events(PowerOnNode.class)).hasSize(1);
    }

    @Test
    void itWaitsUntilTheAgentOfAnUnansweredOrderCannotCutAnyMore() {
        powerOnAfter(Duration.ofSeconds(1));
        cluster.crashUntilSuspect("a");
        devices.await(FencingWithdrawn.class);
        Duration withdrawn = cluster.world();
        devices.prove();
        assertThat(cluster.node("a").liveness()).isEqualTo(Liveness.FENCED);

        devices.await(PowerOnNode.class);

        assertThat(cluster.world().minus(withdrawn))
                .isGreaterThan(Cluster.TIMING.lease().plus(Devices.TIMEOUT.multipliedBy(2)));
    }

    @Test
    void aNodeThatSilenceFencedAfterACutWasTriedIsSwitchedOn() {
        cluster.crashUntilFenced("a");

        assertThat(devices.await(PowerOnNode.class).node()).isEqualTo("a");
    }

    @Test
    void theLevelsOfANodeStayUntilItIsSwitchedOn() {
        cutAndProven();

        devices.set(null);

        assertThat(cluster.last(SettingsRefused.class).reason()).startsWith("a is yet to be switched on");
        devices.await(PowerOnNode.class);
        devices.switchOn(true);
        devices.set(null);
        assertThat(cluster.state().settings().fencing()).isNull();
    }

    @Test
    void aNodeThatWasNeverCutIsLeftAlone() {
        devices.withOwnBmc("b");
        cluster.crashUntilFenced("b");
        cluster.beatsFor(Duration.ofMinutes(1));

        assertThat(cluster.events(PowerOnNode.class)).isEmpty();
    }

    @Test
    void theOutletsOfAWithdrawnOrderAreSwitchedOnThoughTheNodeBeats() {
        cluster.beatsFor(Duration.ofSeconds(3), "b", "c");

        assertThat(devices.await(PowerOnNode.class).reason()).endsWith("may have left an outlet off");
        assertThat(cluster.node("a").isLive()).isTrue();
    }

    @Test
    void theThirdTimeInAnHourItStaysOffAndLaterItDoesNot() {
        lostAndBack();
        lostAndBack();
        cutAndProven();
        assertThat(devices.await(PowerLeftOff.class).reason()).startsWith("it was switched on twice in the last hour");

        cluster.alertClockJumps(Duration.ofHours(1));
        back();
        lostAndBack();

        assertThat(cluster.events(PowerOnNode.class)).hasSize(3);
    }

    private void lostAndBack() {
        cutAndProven();
        devices.await(PowerOnNode.class);
        devices.switchOn(true);
        back();
    }

    /** Nobody carries out the promotion elsewhere, so a new guest gives a something to lose. */
    private void back() {
        cluster.orders.forgetAll();
        cluster.reboot("a");
        cluster.beatsFor(Duration.ofSeconds(1));
        cluster.declare(Guests.namedOn("g" + cluster.logEnd(), "a"));
    }

    @Test
    void withPowerOnAfterNeverItStaysOff() {
        powerOnAfter(Duration.ZERO);

        cutAndProven();
        cluster.beatsFor(Duration.ofMinutes(1));

        assertThat(cluster.last(PowerLeftOff.class).reason())
                .isEqualTo("powerOnAfter is never; to switch it on, run 'holdfast fence on a'");
        assertThat(cluster.events(PowerOnNode.class)).isEmpty();
    }

    @Test
    void aNodeThatAPersonConfirmedOffStaysOff() {
        cluster.crashUntilSuspect("a");

        devices.ask(new OperatorCommand.ConfirmOff("a"));
        cluster.beatsFor(Duration.ofMinutes(1));

        assertThat(cluster.events(FencingWithdrawn.class)).hasSize(1);
        assertThat(cluster.events(PowerOnNode.class)).isEmpty();
    }

    @Test
    void switchingOnIsTriedFiveTimesByTheNodesInTurn() {
        cutAndProven();
        devices.await(PowerOnNode.class);
        devices.switchOn(false);

        assertThat(devices.await(PowerLeftOff.class).reason()).startsWith("5 tries to switch it on have failed");
        assertThat(cluster.events(PowerOnNode.class))
                .extracting(PowerOnNode::by)
                .containsExactly("b", "c", "b", "c", "b");
    }

    @Test
    void aReportOfSwitchingOnThatNobodyAskedForIsRefused() {
        cutAndProven();
        PowerOnNode order = devices.await(PowerOnNode.class);
        cluster.mark();

        cluster.report(new PowerOnReport("a", order.order(), "c", true, ""));
        cluster.report(new PowerOnReport("x", order.order(), "b", true, ""));

        assertThat(cluster.events()).hasSize(2).hasOnlyElementsOfType(ClusterEvent.RecordRefused.class);
    }

    @Test
    void aNodeWithGuestsIsCutByHandOnlyOnRequestAndStaysOffUntilAPersonAsks() {
        assertThat(devices.ask(new OperatorCommand.CutPower("a", false)).answer())
                .startsWith("a may run db: ")
                .endsWith("--with-guests");

        devices.ask(new OperatorCommand.CutPower("a", true));
        cluster.beat("a");
        assertThat(cluster.node("a").takesGuests()).isFalse();
        cluster.crash("a");
        devices.prove();
        assertThat(cluster.node("a").isLive()).isTrue();
        assertThat(devices.await(NodeEvent.NodeFenced.class).proof()).startsWith("power read off by b over bmc");
        cluster.beatsFor(Duration.ofMinutes(1));
        assertThat(cluster.events(PowerOnNode.class)).isEmpty();

        devices.ask(new OperatorCommand.RestorePower("a"));
        devices.switchOn(true);
        cluster.reboot("a");
        assertThat(cluster.node("a").takesGuests()).isTrue();
    }

    @Test
    void aProofByHandFencesNoNodeThatWasHeardAfterItAndItStillStaysOff() {
        devices.ask(new OperatorCommand.CutPower("a", true));
        devices.prove();
        cluster.beat("a");

        cluster.crash("a");

        assertThat(devices.await(NodeEvent.NodeFenced.class).proof()).startsWith("silent since");
        assertThat(cluster.last(PowerLeftOff.class).reason()).startsWith("it was switched off by hand");
    }

    @Test
    void aCutByHandThatNobodyCanProveEndsAndTheNodeTakesGuestsAgain() {
        devices.ask(new OperatorCommand.CutPower("a", true));

        for (int failures = 0; failures < PowerCuts.MOST_ORDERS; failures++) {
            devices.fail();
        }

        assertThat(cluster.last(PowerLeftOff.class).reason()).startsWith("no node read its power as off");
        assertThat(cluster.node("a").takesGuests()).isTrue();
        cluster.beatsFor(Duration.ofSeconds(30));
        assertThat(cluster.node("a").fencing().off()).isNull();
    }

    @Test
    void theLastVoterOfAMajorityIsNotCutByHand() {
        cluster.crashUntilFenced("c");

        assertThat(devices.ask(new OperatorCommand.CutPower("a", true)).answer())
                .startsWith("without a less than a majority");
    }

    @Test
    void anUntestedLevelIsSwitchedNeitherOffNorOnByHand() {
        String refusal = "no level of b is used (bmc: it was never tested): see 'holdfast fence check b'";

        assertThat(devices.ask(new OperatorCommand.CutPower("b", false)).answer())
                .isEqualTo(refusal);
        assertThat(devices.ask(new OperatorCommand.RestorePower("b")).answer()).isEqualTo(refusal);
    }

    @Test
    void aNodeThatWasShutDownIsSwitchedOnByItsTestedLevels() {
        cluster.lapse("a", Lapsed.Reason.STOPPED);

        devices.ask(new OperatorCommand.RestorePower("a"));

        assertThat(cluster.last(PowerOnNode.class).levels()).containsExactly("bmc");
    }
}
