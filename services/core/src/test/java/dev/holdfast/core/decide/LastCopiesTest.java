package dev.holdfast.core.decide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.decide.snapshot.LastCopies;
import dev.holdfast.core.event.ClusterEvent.CommandAnswered;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.GuestEvent.ReplicateFinal;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A guest that does not run has all its data on other nodes too, or no planned act gives that data up unsaid. */
@NullMarked
class LastCopiesTest {

    private final Cluster cluster = Cluster.withDbOnA();

    @BeforeEach
    void theNewestRulesHold() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.NEWEST, "test"));
        cluster.mark();
    }

    @Test
    void aGuestThatStopsIsCopiedToEachTargetOnceAndItsHostCanBeReplacedWithoutLoss() {
        stop();
        cluster.orders.carryOutAll();
        cluster.beatsFor(Duration.ofMinutes(2));
        assertThat(targets()).containsExactly("b", "c");

        cluster.crashUntilFenced("a");
        assertThat(ask(new OperatorCommand.ReplaceNode("a", "new")).accepted()).isTrue();
        ask(new OperatorCommand.RequestStart("db"));
        cluster.orders.carryOutAll();

        assertThat(cluster.last(GuestEvent.PromotionCompleted.class).dataLoss()).isZero();
    }

    @Test
    void aHostThatDiesBeforeTheCopyIsReplacedOnlyAfterAPersonHasAcceptedTheLoss() {
        stop();
        cluster.orders.forgetAll();
        assertThat(ask(new OperatorCommand.AcceptLoss("db")).accepted())
                .as("while it can be saved")
                .isFalse();
        cluster.crashUntilFenced("a");

        assertThat(ask(new OperatorCommand.ReplaceNode("a", "new")).answer())
                .contains("the last writes of db are only on a");
        assertThat(ask(new OperatorCommand.AcceptLoss("db")).accepted()).isTrue();
        assertThat(ask(new OperatorCommand.ReplaceNode("a", "new")).accepted()).isTrue();
    }

    @Test
    void aHostThatDiesUnderARunningGuestIsReplacedWithoutAQuestion() {
        cluster.crashUntilFenced("a");

        assertThat(ask(new OperatorCommand.ReplaceNode("a", "new")).accepted()).isTrue();
    }

    @Test
    void aDrainCopiesAgainWhatAPersonMayHaveChangedAndARebootDoesNot() {
        stop();
        cluster.orders.carryOutAll();
        Snapshot atTheStop = cluster.db().finalSnapshot();
        cluster.mark();

        ask(new OperatorCommand.ShutdownNode("a", ShutdownPolicy.FREEZE, true));
        assertThat(targets()).isEmpty();
        ask(new OperatorCommand.ShutdownNode("a", ShutdownPolicy.MIGRATE, false));
        assertThat(LastCopies.isUnderWay(cluster.state(), cluster.db(), "a")).isTrue();
        cluster.orders.carryOutAll();

        assertThat(targets()).containsExactly("b", "c");
        assertThat(cluster.db().finalSnapshot()).isNotEqualTo(atTheStop);
        assertThat(LastCopies.isUnderWay(cluster.state(), cluster.db(), "a")).isFalse();
    }

    @Test
    void aTargetThatFailsHoldsUpNoOtherAndIsTriedAgainLater() {
        stop();
        cluster.orders.forgetAll();
        failTo("b");
        cluster.orders.carryOutNext();
        cluster.orders.forgetAll();
        failTo("b");
        cluster.beatsFor(Duration.ofSeconds(50));
        assertThat(targets()).containsExactly("b", "c", "b");
        assertThat(cluster.db().hasUnsavedDataOn("a")).isFalse();

        cluster.beatsFor(Duration.ofSeconds(15));

        assertThat(targets()).containsExactly("b", "c", "b", "b");
    }

    @Test
    void aNodeThatRestartsInTheMiddleIsAskedAgain() {
        stop();
        cluster.orders.forgetAll();

        cluster.restart("a");
        cluster.beatsFor(Duration.ofSeconds(15));
        cluster.orders.carryOutAll();

        assertThat(cluster.db().hasFinalSnapshotOn("b")).isTrue();
        assertThat(cluster.db().hasFinalSnapshotOn("c")).isTrue();
    }

    @Test
    void aStartDoesNotWaitAndTheLateCopyOfTheRunBeforeDoesNotCountForTheNext() {
        stop();
        ReplicateFinal early = cluster.last(ReplicateFinal.class);
        cluster.orders.forgetAll();
        ask(new OperatorCommand.RequestStart("db"));
        cluster.orders.carryOutAll();
        assertThat(cluster.db().phase()).isInstanceOf(GuestPhase.Running.class);

        stop();
        cluster.orders.arrived("db", "b", early.targetIncarnation(), cluster.orders.takeLast(early));

        assertThat(cluster.db().hasUnsavedDataOn("a")).isTrue();
    }

    @Test
    void aPausedGuestIsCopiedOnlyForADrain() {
        ask(new OperatorCommand.PauseReplication("db"));
        cluster.orders.carryOutAll();
        stop();
        assertThat(targets()).isEmpty();

        ask(new OperatorCommand.BeginMaintenance("a"));
        cluster.orders.carryOutAll();

        assertThat(cluster.db().hasUnsavedDataOn("a")).isFalse();
    }

    @Test
    void theOnlyNodeThatGotTheLastCopyIsNotReplacedUnsaidEither() {
        stop();
        cluster.orders.carryOutNext();
        cluster.orders.forgetAll();
        replaceAndBoot("a");

        cluster.crashUntilFenced("b");

        assertThat(ask(new OperatorCommand.ReplaceNode("b", "new")).answer())
                .contains("the last writes of db are only on b");
    }

    @Test
    void aLossThatWasAcceptedForOneNodeDoesNotCoverTheNext() {
        stop();
        cluster.orders.forgetAll();
        cluster.crashUntilFenced("a");
        ask(new OperatorCommand.AcceptLoss("db"));

        assertThat(ask(new OperatorCommand.ReplaceNode("a", "new")).accepted()).isTrue();

        assertThat(cluster.db().lossAccepted()).isFalse();
    }

    @Test
    void theCopyOfTheStopDoesNotCountIfThatOfTheDrainFails() {
        stop();
        cluster.orders.carryOutAll();

        ask(new OperatorCommand.BeginMaintenance("a"));
        cluster.orders.forgetAll();
        cluster.crashUntilFenced("a");

        assertThat(ask(new OperatorCommand.ReplaceNode("a", "new")).accepted()).isFalse();
    }

    @Test
    void aTargetThatDiesWithoutAWordHoldsUpNoOther() {
        stop();
        cluster.orders.forgetAll();

        cluster.crashUntilSuspect("b");

        assertThat(targets()).containsExactly("b", "c");
    }

    @Test
    void aLastCopyThatFailsDoesNotEndTheSnapshotThatAPersonWaitsFor() {
        stop();
        ask(new OperatorCommand.TakeSnapshot("db", "mine", false));

        failTo("b");

        assertThat(cluster.db().snapshot("mine")).isPresent();
    }

    @Test
    void aMirrorThatLacksTheCopyOfADrainIsNotPromotedBeforeIt() {
        mirrorOnB();
        stop();
        cluster.orders.carryOutAll();
        ask(new OperatorCommand.BeginMaintenance("a"));
        cluster.orders.forgetAll();
        failTo("b");
        assertThat(cluster.db().completeMirror())
                .as("while no other node has more")
                .isPresent();

        cluster.orders.carryOutNext();

        assertThat(cluster.db().completeMirror()).isEmpty();
    }

    @Test
    void aDrainThatBeginsDuringTheCopyOfTheStopWaitsForOneOfItsOwn() {
        stop();
        cluster.orders.carryOutNext();
        ask(new OperatorCommand.ShutdownNode("a", ShutdownPolicy.MIGRATE, false));
        assertThat(cluster.db().hasUnsavedDataOn("a")).isTrue();

        cluster.orders.carryOutAll();

        assertThat(targets()).containsExactly("b", "c", "b", "c");
        assertThat(cluster.db().hasUnsavedDataOn("a")).isFalse();
    }

    @Test
    void eachRequestToStopTheNodeBringsANewCopy() {
        stop();
        ask(new OperatorCommand.ShutdownNode("a", ShutdownPolicy.MIGRATE, false));
        cluster.orders.carryOutAll();
        cluster.mark();

        ask(new OperatorCommand.ShutdownNode("a", ShutdownPolicy.MIGRATE, false));

        assertThat(cluster.db().hasUnsavedDataOn("a")).isTrue();
        cluster.orders.carryOutAll();
        assertThat(targets()).containsExactly("b", "c");
    }

    @Test
    void noWriteLogIsReplayedOverTheCopyOfADrain() {
        mirrorOnB();
        stop();
        cluster.orders.carryOutAll();
        ask(new OperatorCommand.BeginMaintenance("a"));

        cluster.orders.carryOutNext();

        assertThat(cluster.db().hasFinalSnapshotOn("b")).isTrue();
        assertThat(cluster.db().completeMirror()).isEmpty();
    }

    @Test
    void aVolumeThatAPersonMayHaveMendedIsNotDeletedUnreadWhenItsMirrorTakesOver() {
        mirrorOnB();
        stop();
        ask(new OperatorCommand.BeginMaintenance("a"));
        cluster.orders.forgetAll();
        ask(new OperatorCommand.RequestStart("db"));
        for (int attempt = 0; attempt < 3; attempt++) {
            cluster.orders.forgetAll();
            failTo(((GuestPhase.Handing) cluster.db().phase()).target());
            cluster.beatsFor(Duration.ofSeconds(10));
        }

        cluster.orders.carryOutAll();

        assertThat(cluster.last(GuestEvent.PromoteReplica.class).mirror()).isNotNull();
        assertThat(cluster.db().hasNewestVolumeOn("b")).isTrue();
        assertThat(cluster.db().surplus()).isEmpty();
    }

    @Test
    void aStopDoesNotMakeADamagedVolumeFitForALastCopy() {
        ask(new OperatorCommand.RequestStop("db"));
        cluster.report(new GuestReport.VolumeChecked(
                "db", 1, "a", cluster.machine("a").incarnation, Duration.ZERO, "replaced"));
        cluster.orders.carryOutAll();

        ask(new OperatorCommand.RequestStop("db"));

        assertThat(targets()).isEmpty();
    }

    private void mirrorOnB() {
        Incarnation owner = cluster.machine("a").incarnation;
        Mirror mirror = new Mirror(
                1, 1, Mirror.Stage.IN_SYNC, "b", cluster.db().replicas().get("b"), null, 0);
        cluster.report(new ReplicaReport.MirrorReport("db", "a", owner, mirror));
    }

    private void replaceAndBoot(String node) {
        cluster.crashUntilFenced(node);
        assertThat(ask(new OperatorCommand.ReplaceNode(node, "new")).accepted()).isTrue();
        cluster.machine(node).incarnation =
                new Incarnation(cluster.node(node).replaced().boot(), 1);
        cluster.reboot(node);
        cluster.beatsFor(Duration.ofSeconds(2));
    }

    private void stop() {
        ask(new OperatorCommand.RequestStop("db"));
        cluster.orders.carryOutNext();
    }

    private void failTo(String target) {
        cluster.report(new ReplicaReport.ReplicationFailed(
                "db", "a", cluster.machine("a").incarnation, target, "no route", 3));
    }

    private CommandAnswered ask(OperatorCommand.Request request) {
        return cluster.ask("test", request, null);
    }

    private List<String> targets() {
        return cluster.events(ReplicateFinal.class).stream()
                .map(ReplicateFinal::target)
                .toList();
    }
}
