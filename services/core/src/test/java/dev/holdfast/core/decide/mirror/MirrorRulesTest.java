package dev.holdfast.core.decide.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.health.ClusterHealth;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RaiseRules;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.ReplicaReport.MigrationReport.Outcome;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Processor;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.node.ShutdownPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MirrorRulesTest {
    private final Cluster cluster = Cluster.ofThree();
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
        say(first, syncing(first, "c"));
        say(
                first,
                new Mirror(
                        1, 1, Mirror.Stage.IN_SYNC, "c", cluster.db().replicas().get("c"), null, 0));
    }

    @Test
    void theMirrorIsPromotedWithoutLossAndTheMachineHasNotGoneBack() {
        String generation = cluster.db().generationId();
        Mirror proof = cluster.db().mirror();
        cluster.crashUntilFenced("a");
        say(first, lost("too late"));
        assertThat(cluster.db().mirror()).isEqualTo(proof);
        cluster.orders.carryOutAll();

        assertThat(cluster.last(GuestEvent.PromoteReplica.class).mirror()).isEqualTo(proof);
        assertThat(cluster.last(GuestEvent.GuestRecovered.class))
                .extracting("node", "dataLoss")
                .containsExactly("c", Duration.ZERO);
        assertThat(cluster.db().generationId()).isEqualTo(generation);
        assertThat(cluster.db().completeMirror()).as("rule M7").isEmpty();
    }

    @Test
    void afterTheRecordOfALossAFailoverWaitsForAPerson() {
        Mirror late = cluster.db().mirror();
        Mirror lost = lost("no answer");
        say(first, lost);
        say(first, late);
        assertThat(cluster.db().mirror().stage()).isEqualTo(Mirror.Stage.LOST);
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
    void aLogInDoubtProvesNoMirror() {
        cluster.logLoses(3);
        cluster.beatsFor(Duration.ofSeconds(1));

        assertThat(cluster.db().completeMirror()).isEmpty();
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
    void aLiveMigrationIsNoOutage() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));

        assertThat(migrateAndAnswerAfter(Duration.ofSeconds(2)).summary())
                .isEqualTo("db runs on c after its live migration, without an outage");

        cluster.orders.answers("db", false);
        assertThat(cluster.db().awaitsProbeAfterMigration()).isFalse();
    }

    @Test
    void aMachineThatStaysSilentAfterItsLiveMigrationHadAnOutage() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));

        assertThat(migrateAndAnswerAfter(Duration.ofSeconds(8)).summary()).startsWith("db recovered on c after");
    }

    @Test
    void olderRulesRecordALiveMigrationAsBefore() {
        assertThat(migrateAndAnswerAfter(Duration.ofSeconds(2)).live()).isFalse();
    }

    private GuestEvent.GuestRecovered migrateAndAnswerAfter(Duration silence) {
        Runner target = prepare(new OperatorCommand.Switchover("db", null));
        say(target, syncing(target, "a"));
        cluster.orders.stopped(first, "db", false);
        cluster.beatsFor(silence);
        cluster.orders.answers("db", true);
        return cluster.last(GuestEvent.GuestRecovered.class);
    }

    @Test
    void aCancelThatComesTooLateDoesNotStopTheMachine() {
        Runner target = prepare(new OperatorCommand.Switchover("db", null));
        cluster.ask(new OperatorCommand.CancelMove("db"));
        cluster.orders.stopped(first, "db", false);
        say(target, syncing(target, "a"));

        assertThat(cluster.db().runners()).containsExactly(target);
        assertThat(cluster.db().attempts().failures()).isZero();
        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
    }

    @Test
    void aTargetThatDiesRightAfterTheSwitchLeavesItsDataOnTheSource() {
        Runner target = prepare(new OperatorCommand.Switchover("db", null));
        say(target, syncing(target, "a"));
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
    void aDisarmedClusterSaysThatCablesMustStayUntilMirrorAndMigrationHaveEnded() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        cluster.ask(new OperatorCommand.Switchover("db", "b"));
        cluster.ask(new OperatorCommand.Disarm(Duration.ofHours(1)));
        assertThat(findings()).contains("DISARMED", "do NOT pull cables now: the writes of db");

        say(first, lost("it leaves that node"));
        assertThat(findings()).contains("do NOT pull cables now: the writes of db");

        cluster.ask(new OperatorCommand.CancelMove("db"));
        assertThat(findings()).contains("DISARMED").doesNotContain("do NOT pull");
    }

    @Test
    void aMoveThatMustBeLiveIsRefusedWhereTheMachineWouldRestart() {
        cluster.ask(new OperatorCommand.Switchover("db", "b", false, 0, true));
        assertThat(cluster.last(ClusterEvent.CommandAnswered.class).answer()).contains("schemas register");
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        reports("a", "GenuineIntel", "new", Map.of());
        reports("b", "GenuineIntel", "old", Map.of());
        reports("c", "AuthenticAMD", "new", Map.of());

        assertThat(answerToLiveMove("b")).contains("db would restart", "b has another one", "machine.cpu=auto");
        assertThat(answerToLiveMove("c")).contains("c has a processor of another maker");

        cluster.declare(cluster.db()
                .spec()
                .with(GuestSpec::machine, cluster.db().spec().machine().with(MachineSpec::cpu, "Westmere")));
        reports("a", "GenuineIntel", "new", Map.of("db", "its devices have changed"));
        assertThat(answerToLiveMove("b")).isEqualTo("db would restart: its devices have changed");
        assertThat(cluster.db().move()).isNull();

        reports("a", "GenuineIntel", "new", Map.of());
        assertThat(answerToLiveMove("b")).isEqualTo("moving db to b");
    }

    @Test
    void aMoveThatMustBeLiveRestartsNothingWhenThatTurnsOutImpossible() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        answerToLiveMove("c");

        report(cluster.db().migration().target(), Outcome.IMPOSSIBLE);

        assertThat(cluster.db().move()).isNull();
        assertThat(cluster.db().runners()).containsExactly(first);
        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
    }

    private String answerToLiveMove(String to) {
        cluster.ask(new OperatorCommand.Switchover("db", to, false, 0, true));
        return cluster.last(ClusterEvent.CommandAnswered.class).answer();
    }

    private void reports(String node, String vendor, String features, Map<String, String> restarts) {
        cluster.report(new ReadinessReport(
                node,
                cluster.machine(node).incarnation,
                Duration.ZERO,
                8L << 30,
                Map.of(),
                new Processor(vendor, features, List.of(), List.of()),
                restarts));
    }

    @Test
    void aDisarmedClusterSwitchesAMachineOverOnlyCold() {
        disarm();

        cluster.ask(new OperatorCommand.Switchover("db", "b"));
        assertThat(cluster.last(ClusterEvent.CommandAnswered.class).answer()).contains("run 'arm'", "--cold");
        assertThat(cluster.db().move()).isNull();

        cluster.ask(new OperatorCommand.Switchover("db", "b", true, 0));
        assertThat(cluster.last(GuestEvent.StopGuest.class).reason()).isEqualTo("switchover to b");
    }

    @Test
    void aDrainWaitsUntilTheClusterIsArmedAndThenMigratesLive() {
        disarm();

        cluster.ask(new OperatorCommand.DrainNode("a"));
        cluster.beatsFor(Duration.ofSeconds(5));
        assertThat(cluster.db().migration()).isNull();
        assertThat(cluster.db().waiting().reason()).contains("run 'arm'", "--cold");

        cluster.ask(new OperatorCommand.Arm());
        cluster.beatsFor(Duration.ofSeconds(1));
        assertThat(cluster.db().openMigration()).isPresent();
        assertThat(cluster.events(GuestEvent.StopGuest.class)).isEmpty();
    }

    @Test
    void aNodeThatGoesDownWhileDisarmedMovesItsMachineCold() {
        disarm();

        cluster.ask(new OperatorCommand.ShutdownNode("a", ShutdownPolicy.MIGRATE, false));
        cluster.orders.carryOutAll();

        assertThat(cluster.db().migration()).isNull();
        assertThat(cluster.db().runners())
                .singleElement()
                .extracting(Runner::node)
                .isNotEqualTo("a");
    }

    private void disarm() {
        cluster.read("cluster.settings", RaiseRules.KEY, new RaiseRules(RulesVersion.V4, "ann"));
        cluster.ask(new OperatorCommand.Disarm(Duration.ofHours(1)));
        say(first, lost("the cluster is disarmed"));
    }

    private static Mirror syncing(Runner run, String node) {
        return new Mirror(run.epoch(), 1, Mirror.Stage.SYNCING, node, null, null, 0);
    }

    private static Mirror lost(String why) {
        return new Mirror(1, 2, Mirror.Stage.LOST, "c", null, why, 0);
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
