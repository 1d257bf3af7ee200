package dev.holdfast.core.decide.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.ReplicaReport.MigrationReport.Outcome;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.mirror.Mirror;
import dev.holdfast.core.mirror.MirrorDuty;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.node.ShutdownPolicy;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MirrorRulesTest {
    private final Cluster cluster = Cluster.ofThree();
    private final MirrorDuty duty = new MirrorDuty(1, false);
    private Runner first;

    /** The machine runs on a, and is mirrored on c; b has the newer replica. */
    @BeforeEach
    void mirror() {
        cluster.declare(Guests.db().toBuilder()
                .set(GuestSpec::command, List.of())
                .set(
                        GuestSpec::replication,
                        ReplicationPolicy.DEFAULT.with(ReplicationPolicy::mode, ReplicationPolicy.Mode.SYNCHRONOUS))
                .set(
                        GuestSpec::machine,
                        MachineSpec.builder()
                                .set(MachineSpec::memoryBytes, 1L << 30)
                                .set(MachineSpec::uuid, "5a1c5a40-7d5c-4c57-9d0c-6e0b2f1d4a11")
                                .set(
                                        MachineSpec::disks,
                                        List.of(MachineDisk.builder()
                                                .set(MachineDisk::file, "system.raw")
                                                .build()))
                                .build())
                .build());
        cluster.orders.carryOutAll();
        first = cluster.db().runners().getFirst();
        cluster.replicated("db", "c");
        cluster.replicated("db", "b");
        say(first, duty.syncing("c", 1));
        say(first, duty.inSync(cluster.db().replicas().get("c")));
    }

    @Test
    void theMirrorIsPromotedWithoutLossAndTheMachineHasNotGoneBack() {
        String generation = cluster.db().generationId();
        Mirror proof = cluster.db().mirror();
        cluster.crashUntilFenced("a");
        say(first, duty.ended("too late", Duration.ZERO));
        cluster.orders.carryOutAll();

        assertThat(duty.mayWriteAlone(cluster.db().mirror())).isFalse();
        assertThat(cluster.last(GuestEvent.PromoteReplica.class).mirror()).isEqualTo(proof);
        assertThat(cluster.last(GuestEvent.GuestRecovered.class))
                .extracting("node", "dataLoss")
                .containsExactly("c", Duration.ZERO);
        assertThat(cluster.db().generationId()).isEqualTo(generation);
        assertThat(cluster.db().completeMirror()).as("rule M7").isEmpty();
    }

    @Test
    void writesWaitForTheRecordOfALossAndThenAFailoverWaitsForAPerson() {
        Mirror late = duty.said();
        Mirror lost = duty.ended("no answer", Duration.ZERO);
        assertThat(duty.mayWriteAlone(cluster.db().mirror())).isFalse();
        say(first, lost);
        say(first, late);
        assertThat(duty.mayWriteAlone(cluster.db().mirror())).isTrue();
        assertThat(ClusterHealth.of(Cluster.facts(cluster.state(), Duration.ZERO))
                        .findings())
                .anyMatch(found -> found.says().contains("mirror on c is lost: no answer"));

        cluster.crashUntilFenced("a");
        assertThat(cluster.db().waiting().reason()).startsWith("no mirror was in sync");
        cluster.ask(new OperatorCommand.AcceptLoss("db"));
        assertThat(cluster.last(GuestEvent.PromoteReplica.class))
                .extracting("node", "mirror")
                .containsExactly("b", null);
    }

    @Test
    void aLogInDoubtProvesNoMirrorAndReleasesNoWrite() {
        cluster.logLoses(3);
        cluster.beatsFor(Duration.ofSeconds(1));
        duty.ended("no answer", Duration.ZERO);

        assertThat(cluster.db().completeMirror()).isEmpty();
        assertThat(duty.mayWriteAlone(cluster.db().mirror())).isFalse();
    }

    @Test
    void aDamagedWriteLogIsNotTriedAgain() {
        cluster.crashUntilFenced("a");
        GuestEvent.PromoteReplica order = cluster.last(GuestEvent.PromoteReplica.class);
        cluster.report(new ReplicaReport.PromoteFailed(
                "db", "c", order.incarnation(), order.epoch(), Mirror.UNUSABLE + "damaged"));
        cluster.beatsFor(Duration.ofSeconds(30));

        assertThat(cluster.db().waiting().reason()).startsWith("no mirror was in sync");
    }

    @Test
    void aCancelThatComesTooLateDoesNotStopTheMachine() {
        Runner target = prepare(new OperatorCommand.Switchover("db", null));
        cluster.ask(new OperatorCommand.CancelMove("db"));
        cluster.orders.stopped(first, "db", false);
        say(target, new MirrorDuty(target.epoch(), true).syncing("a", 1));

        assertThat(cluster.db().runners()).containsExactly(target);
        assertThat(cluster.db().attempts().failures()).isZero();
        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
    }

    @Test
    void aTargetThatDiesRightAfterTheSwitchLeavesItsDataOnTheSource() {
        Runner target = prepare(new OperatorCommand.Switchover("db", null));
        say(target, new MirrorDuty(target.epoch(), true).syncing("a", 1));
        cluster.orders.stopped(first, "db", false);
        cluster.crashUntilFenced("c");

        assertThat(cluster.last(GuestEvent.StartGuest.class).node()).isEqualTo("a");
        assertThat(cluster.events(GuestEvent.PromoteReplica.class)).isEmpty();
    }

    @Test
    void aDrainLeavesAMachineRunningThatDoesNotGetAcross() {
        Runner target = prepare(new OperatorCommand.DrainNode("a"));
        report(target, Outcome.FAILED);
        cluster.orders.stopped(target, "db", true);
        cluster.beatsFor(Duration.ofSeconds(30));

        assertThat(cluster.db().runners()).containsExactly(first);
        assertThat(cluster.db().outage()).isNull();
        assertThat(cluster.db().waiting().reason()).contains("given up: FAILED", "--cold");
        assertThat(cluster.last(GuestEvent.SetAside.class))
                .extracting("node", "surplus")
                .containsExactly("c", target.epoch());
    }

    @Test
    void aMachineThatCannotMigrateIsRestartedThere() {
        Runner target = prepare(new OperatorCommand.Switchover("db", null));
        report(target, Outcome.IMPOSSIBLE);
        cluster.orders.stopped(target, "db", true);

        assertThat(cluster.last(GuestEvent.StopGuest.class))
                .extracting("node", "reason")
                .containsExactly("a", "switchover to c");
    }

    @Test
    void aLogInDoubtDeletesNoVolumeOfAMigration() {
        Runner target = prepare(new OperatorCommand.Switchover("db", null));
        cluster.logLoses(3);
        cluster.beatsFor(Duration.ofSeconds(1));
        cluster.orders.stopped(first, "db", false);
        cluster.orders.stopped(target, "db", false);
        cluster.beatsFor(Duration.ofSeconds(30));

        assertThat(cluster.db().openMigration()).isEmpty();
        assertThat(cluster.db().liveCopies()).contains("a", "c");
        assertThat(cluster.db().surplus()).isEmpty();
    }

    @Test
    void aSnapshotIsRefusedDuringAMigrationAndAnEarlierOneIsNotForgotten() {
        cluster.ask(new OperatorCommand.TakeSnapshot("db", "early", false));
        prepare(new OperatorCommand.Switchover("db", null));
        cluster.ask(new OperatorCommand.TakeSnapshot("db", "late", false));

        assertThat(cluster.db().snapshots()).extracting("name").containsExactly("early");
    }

    @Test
    void aMachineThatHasToLeaveIsNotRestartedByACancel() {
        Runner target = prepare(new OperatorCommand.ShutdownNode("a", ShutdownPolicy.MIGRATE, false));
        cluster.ask(new OperatorCommand.CancelMove("db"));

        assertThat(cluster.db().runners()).containsExactly(first, target);
        assertThat(cluster.db().migration().failure()).isNull();
    }

    @Test
    void aDisarmedClusterSaysThatCablesMustStayWhileAMachineMigrates() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        cluster.ask(new OperatorCommand.Disarm(Duration.ofHours(1)));
        assertThat(findings()).contains("DISARMED", "do NOT pull cables now: the writes of db");
        say(first, duty.ended("the cluster is disarmed", Duration.ZERO));
        assertThat(findings()).contains("DISARMED").doesNotContain("do NOT pull");

        cluster.ask(new OperatorCommand.Switchover("db", "b"));

        assertThat(cluster.db().openMigration()).isPresent();
        assertThat(findings()).contains("do NOT pull cables now: the writes of db");
    }

    private String findings() {
        return ClusterHealth.of(Cluster.facts(cluster.state(), Duration.ZERO))
                .findings()
                .toString();
    }

    private Runner prepare(OperatorCommand.Request request) {
        cluster.ask(request);
        Runner target = cluster.db().migration().target();
        report(target, Outcome.PREPARED);
        assertThat(cluster.db().runners()).containsExactly(first, target);
        return target;
    }

    private void report(Runner target, Outcome outcome) {
        cluster.report(new ReplicaReport.MigrationReport(
                "db", "a", first.incarnation(), target.epoch(), outcome, outcome.name()));
    }

    private void say(Runner runner, Mirror mirror) {
        cluster.report(new ReplicaReport.MirrorReport("db", runner.node(), runner.incarnation(), mirror));
    }
}
