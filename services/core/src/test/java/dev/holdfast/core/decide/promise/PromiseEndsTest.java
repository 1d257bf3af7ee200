package dev.holdfast.core.decide.promise;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.decide.AlertedCluster;
import dev.holdfast.core.decide.Devices;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.event.ClusterEvent.CommandAnswered;
import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.event.GuestEvent.PromoteReplica;
import dev.holdfast.core.event.NodeEvent.PromisesEnded;
import dev.holdfast.core.event.NodeEvent.PromisesRestored;
import dev.holdfast.core.event.PlanEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.plan.ClusterStop;
import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.GivenPromises;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.core.promise.ServingRuns;
import dev.holdfast.core.state.Liveness;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Rule V7. */
@NullMarked
class PromiseEndsTest extends SilentNode {

    @ParameterizedTest
    @EnumSource(names = {"RUNNING", "RESTARTING"})
    void guestsThatServeRunOnAndAPersonIsToldHowToEndThat(ServicesState state) {
        services = state;
        runOnA("db", null, "b");

        assertKept();

        assertThat(findings()).singleElement().satisfies(finding -> {
            assertThat(finding.says())
                    .contains("run on promises", " replicated")
                    .doesNotContain("fenced");
            assertThat(finding.advice()).contains("fence end-promises a", "lose what they have written");
        });
    }

    @Test
    void aNodeWithoutGuestsIsGivenUpByTime() {
        assertEndsAfter(120);
    }

    @Test
    void ifNoGuestServesThePromisesEndWithTheSuspicion() {
        runOnA("db", null, "b");
        notServing.add("db");

        assertEndsAfter(1);

        assertFailsOver("db");
    }

    @Test
    void aGuestWithoutACarrierFailsOverWithinALimitThatIsShorterThanTheLease() {
        runOnA("db", Duration.ofSeconds(5), "b");
        services = ServicesState.RUNNING;
        notServing.add("db");

        assertEndsAfter(1);

        assertFailsOver("db");
    }

    @Test
    void aGuestThatCannotStartElsewhereIsNotEndedAndAPersonIsAsked() {
        runOnA("db", null);
        notServing.add("db");

        assertKept();

        assertThat(findings().getFirst().says()).startsWith("Guest db does not serve on a");
        assertThat(findings().getFirst().advice()).contains("fence end-promises a");
    }

    @Test
    void aGuestThatServesIsEndedForAnotherAfterThirtySeconds() {
        runOnA("db", null, "b");
        runOnA("web", null, "c");
        notServing.add("web");

        assertEndsAfter(30);

        assertFailsOver("db", "web");
    }

    @Test
    void itIsNotEndedIfItsOwnLimitWouldThenForbidItsFailover() {
        runOnA("db", Duration.ofSeconds(35), "b");
        runOnA("web", null, "c");
        notServing.add("web");

        assertKept();
    }

    @Test
    void itIsNotEndedIfItWouldLoseMoreThanTwoMinutes() {
        runOnA("db", null, "b");
        runOnA("web", null, "c");
        pass(115);
        notServing.add("web");

        assertKept();
    }

    @Test
    void itIsNotEndedIfItRequiresAGuestThatCannotStart() {
        runOnA("db", null);
        runOnA("mail", null, "b");
        cluster.declare(Guests.namedOn("web", "a").with(GuestSpec::requires, List.of("db")));
        cluster.orders.carryOutAll();
        cluster.replicated("web", "c");
        notServing.addAll(List.of("db", "mail"));

        assertKept();
    }

    @Test
    void aGuestDoesNotServeOnlyIfBothWitnessesGetNoAnswer() {
        runOnA("db", null, "b");
        silentTo.put("b", "db");
        assertKept();

        silentTo.put("c", "db");
        pass(1);

        assertFailsOver("db");
    }

    @Test
    void theProbesOfAGuestInMaintenanceDoNotCount() {
        runOnA("db", null, "b");
        cluster.ask(new OperatorCommand.BeginGuestMaintenance("db", Duration.ofHours(1)));
        silentTo.putAll(Map.of("b", "db", "c", "db"));

        assertKept();
    }

    @ParameterizedTest
    @CsvSource({"RUNNING, 30", "RESTARTING, 90"})
    void aMirroredVmWhoseWritesWaitFailsOverToItsMirror(ServicesState state, int seconds) {
        runMirroredOnA();
        services = state;

        assertEndsAfter(seconds);

        assertFailsOver("db");
        assertThat(cluster.last(PromoteReplica.class).dataLoss()).isZero();
    }

    @Test
    void besideAnotherGuestItFailsOverWhileThatLosesLessThanTwoMinutes() {
        runMirroredOnA();
        runOnA("web", null, "b");

        assertEndsAfter(90);

        assertFailsOver("db", "web");
    }

    @Test
    void aVmWhoseMirrorWasEndedForAReloadRunsOn() {
        runMirroredOnA();
        Runner run = cluster.db().runners().getFirst();
        cluster.report(new ReplicaReport.MirrorReport(
                "db", "a", run.incarnation(), new Mirror(run.epoch(), 2, Mirror.Stage.LOST, "c", null, "a reload", 0)));

        assertKept();
    }

    @Test
    void aStopForAMoveThatEndsDuringARestartIsNotFailedOverAtOnce() {
        runOnA("db", null, "b");
        cluster.ask(new OperatorCommand.Switchover("db", "b"));
        notServing.add("db");

        assertEndsAfter(90);
    }

    @Test
    void aDiskThatAnswersAgainBringsThePromisesBack() {
        runOnA("db", null, "b");
        services = ServicesState.DISK_HANGS;
        assertEndsAfter(1);

        services = ServicesState.RESTARTING;
        pass(60);

        assertThat(cluster.events(PromisesRestored.class)).hasSize(1);
        assertThat(cluster.node("a").liveness()).isEqualTo(Liveness.SUSPECT);
    }

    @Test
    void promisesDoNotEndOnTheOldWordOfAWitnessThatHasDiedSince() {
        runOnA("db", null, "b");
        pass(40);
        cluster.crash("c");
        pass(5);
        notServing.add("db");

        assertKept();

        assertThat(endByHand(true).answer()).contains("too few voters");
    }

    @ParameterizedTest
    @CsvSource({"RUNNING, 30", "RESTARTING, 90"})
    void underAGuardOfTheLastReleaseGuestsFailOverByTimeIfTheyCan(ServicesState state, int seconds) {
        runOnA("db", null, "b");
        isGuardOld = true;
        services = state;

        assertEndsAfter(seconds);
    }

    @Test
    void underSuchAGuardAGuestIsNotEndedInOrderToWait() {
        runOnA("db", Duration.ofSeconds(10), "b");
        isGuardOld = true;
        services = ServicesState.RUNNING;

        assertKept();
    }

    @Test
    void aPersonEndsThePromisesAndHearsTheCostAndTheFenceStillWaits() {
        runOnA("db", null, "b");
        assertThat(endByHand(false).answer()).contains("does not run on promises");
        pass(200);

        CommandAnswered answer = endByHand(false);

        assertThat(answer.accepted()).isTrue();
        assertThat(answer.answer()).containsPattern("db restarts on b and loses up to 21\\d s");
        pass((int) T.toSeconds() - 2);
        assertThat(cluster.node("a").liveness()).isEqualTo(Liveness.SUSPECT);
        assertFailsOver("db");
    }

    @Test
    void aPersonMustInsistIfAGuestThatServesWouldThenWait() {
        runOnA("db", Duration.ofSeconds(10), "b");
        pass(20);

        CommandAnswered refused = endByHand(false);

        assertThat(refused.accepted()).isFalse();
        assertThat(refused.answer()).contains("db would wait", "maxDataLoss", "--force");
        assertThat(endByHand(true).accepted()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"RUNNING, 1", "RESTARTING, 0"})
    void thePowerOfANodeThatIsHeardIsCutOnlyIfItHasLostBothLogAndClients(ServicesState state, int cuts) {
        runOnA("db", null, "b");
        new Devices(cluster).withOwnBmc("a");
        cluster.mark();
        services = state;
        notServing.add("db");

        pass(6);

        assertThat(cluster.events(FenceNode.class)).hasSize(cuts);
    }

    @Test
    void aGuestThatWasNotAnsweringIsFailedOverIfThatHarmsNobody() {
        runOnA("db", null, "b");
        cluster.ask(new OperatorCommand.Switchover("db", "b"));

        assertEndsAfter(90);
    }

    @Test
    void theWordOfAnEarlierIncarnationEndsNoGuest() {
        Incarnation before = cluster.machine("a").incarnation;
        cluster.reboot("a");
        cluster.beatsFor(Duration.ofSeconds(2));
        runOnA("db", null, "b");
        Ask old = new Ask(before, Duration.ZERO, Duration.ZERO, Duration.ZERO, Duration.ofDays(9), services, true);
        guards.put(
                "b", GivenPromises.NONE.told("a", old, new ServingRuns(List.of(), Duration.ofDays(9)), Duration.ZERO));
        deaf.add("b");

        assertKept();
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "0, 1"})
    void aGuestFailsOverIfTheLogHasLostTheHeartbeatsOfANewerIncarnation(int reboots, int restarts) {
        runOnA("db", null, "b");
        beginUnrecorded(reboots, restarts);

        assertEndsAfter(1);

        assertFailsOver("db");
        assertThat(cluster.last(PromoteReplica.class).dataLoss()).isNull();
    }

    @Test
    void itWaitsForAPersonIfItHasALimitBecauseItsLossIsThenUnknown() {
        runOnA("db", Duration.ofMinutes(1), "b");
        pass(200);
        beginUnrecorded(1, 0);

        assertKept();

        assertThat(findings().getFirst().says()).startsWith("Guest db does not serve on a");
        assertThat(endByHand(false).answer()).contains("db would wait");
    }

    @Test
    void theOldWordOfANewerIncarnationEndsNoGuest() {
        runOnA("db", null, "b");
        Incarnation newer = new Incarnation(cluster.machine("a").incarnation.boot() + 1, 1);
        Ask old = new Ask(newer, Duration.ZERO, Duration.ZERO, Duration.ZERO, Duration.ZERO, services, true);
        guards.put(
                "b",
                GivenPromises.NONE.told(
                        "a", old, ServingRuns.NONE, cluster.world().minusMinutes(1)));
        deaf.add("b");

        assertKept();
    }

    @Test
    void aWitnessThatDoesNotHearTheGuardStillReportsItsProbes() {
        runOnA("db", null, "b");
        deaf.add("b");
        silentTo.putAll(Map.of("b", "db", "c", "db"));

        assertEndsAfter(1);
    }

    @Test
    void aNodeWithOnlyAnIgnoredGuestIsKeptAndSaysSo() {
        runOnA("db", null, "b");
        cluster.ask(new OperatorCommand.RequestIgnore("db"));

        assertKept();

        assertThat(findings()).anyMatch(finding -> finding.advice().contains("fence end-promises a"));
    }

    @Test
    void aNodeInMaintenanceThatStillHasAGuestRaisesTheAlertToo() {
        runOnA("db", null);
        AlertedCluster alerts = new AlertedCluster(cluster);
        cluster.ask(new OperatorCommand.BeginMaintenance("a"));

        pass(60);
        alerts.passes(1);

        assertThat(alerts.messages()).anyMatch(message -> message.body().contains("fence end-promises a"));
    }

    @Test
    void afterALongSilenceOnlyAFaultThatLastsCostsAllThatWasWritten() {
        runOnA("db", null, "b");
        pass(200);
        notServing.add("db");
        pass(10);
        assertThat(findings().getFirst().says()).startsWith("Guest db does not serve on a");
        notServing.clear();
        services = ServicesState.DISK_HANGS;
        pass(10);
        services = ServicesState.RESTARTING;

        notServing.add("db");

        assertEndsAfter(120);
    }

    @Test
    void aDeadGuestFailsOverAlthoughTheClusterIsFrozenUntilItsNodeIsFenced() {
        runOnA("db", null, "b");
        pass(5);
        cluster.logLoses(3);
        pass(20);
        assertThat(cluster.state().frozen()).isNotNull();

        notServing.add("db");
        pass(2);

        assertFailsOver("db");
    }

    @Test
    void aGuestOnAnotherNodeStartsAfterOneThatServesOnPromises() {
        runOnA("db", null, "b");
        pass(5);

        cluster.declare(Guests.namedOn("web", "b").with(GuestSpec::requires, List.of("db")));

        assertThat(cluster.guest("web").mayRunOn("b")).isTrue();
    }

    @Test
    void aStopOfTheClusterDoesNotWaitForANodeThatIsKept() {
        runOnA("db", null, "b");
        pass(5);
        cluster.ask(new OperatorCommand.StopCluster(false));

        pass(30);

        assertThat(cluster.state().plans().stop().stage()).isEqualTo(ClusterStop.Stage.STOPPED);
        assertThat(cluster.last(PlanEvent.StopChanged.class).summary()).contains("db");
    }

    @Test
    void aGuestIsNotEndedForItsSilenceJustAfterItsCarrierHasReturned() {
        runOnA("db", null, "b");
        pass(200);
        notServing.add("db");
        pass(60);
        silentTo.putAll(Map.of("b", "db", "c", "db"));
        pass(10);

        notServing.clear();
        pass(30);
        silentTo.clear();

        assertKept();
    }

    @Test
    void aFreezeThatAnotherNodeWouldKeepEndsNoPromises() {
        cluster.members("d");
        cluster.beatsFor(Duration.ofSeconds(2));
        runOnA("db", null, "b");
        pass(5);
        cluster.crash("d");
        cluster.logLoses(3);
        notServing.add("db");

        pass(8);

        assertThat(cluster.events(PromisesEnded.class)).isEmpty();
    }
}
