package dev.holdfast.core.decide.backup;

import static dev.holdfast.core.decide.BackedUpCluster.DAILY;
import static dev.holdfast.core.decide.BackedUpCluster.DAY;
import static dev.holdfast.core.decide.BackedUpCluster.SAFE;
import static dev.holdfast.core.decide.BackedUpCluster.UNPROVEN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.backup.Proof.Verdict;
import dev.holdfast.core.decide.BackedUpCluster;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.BackupEvent.BackupFailureFiled;
import dev.holdfast.core.event.BackupEvent.BackupFiled;
import dev.holdfast.core.event.BackupEvent.BackupLate;
import dev.holdfast.core.event.BackupEvent.BackupOrderWithdrawn;
import dev.holdfast.core.event.BackupEvent.BackupRequestGivenUp;
import dev.holdfast.core.event.BackupEvent.BackupRulesFailed;
import dev.holdfast.core.event.BackupEvent.BackupWaiting;
import dev.holdfast.core.event.BackupEvent.MakeBackup;
import dev.holdfast.core.event.BackupEvent.ProveBackup;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.health.BackupFindings.Problem;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.OperatorCommand.RequestBackup;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.AlertClock;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupOrdersTest {

    @Test
    void theFirstBackupIsOrderedAsSoonAsAnotherNodeHoldsAReplica() {
        Cluster cluster = Cluster.ofThree();
        cluster.declare(Guests.db().with(GuestSpec::backup, DAILY));
        cluster.orders.carryOutAll();
        cluster.beatsFor(Duration.ofSeconds(5));
        assertThat(cluster.events(BackupEvent.class))
                .containsExactly(new BackupWaiting("db", "no other node holds a replica of it"));

        cluster.replicated("db", "c");
        cluster.beatsFor(Duration.ofSeconds(2));

        BackupOrder order = cluster.last(MakeBackup.class).order();
        assertThat(order.node()).isEqualTo("c");
        assertThat(order.number()).isEqualTo(cluster.decisions().getLast().sequence());
        assertThat(order.replica()).isEqualTo(cluster.db().replicas().get("c"));
        assertThat(cluster.db().backups().waiting()).isNull();
    }

    @Test
    void theOwnersNodeIsNeverChosenThoughItOnceHeldAReplica() {
        BackedUpCluster world = BackedUpCluster.settled(UNPROVEN);
        world.cluster.ask(new OperatorCommand.Switchover("db", "b"));
        world.cluster.orders.carryOutAll();
        world.cluster.replicated("db", "b");
        world.cluster.alertClockJumps(DAY);
        world.ticks();
        assertThat(world.order()).isNull();

        world.cluster.replicated("db", "c");
        world.ticks();
        assertThat(world.order().node()).isEqualTo("c");
    }

    @Test
    void theLeastBusyNodeInServiceIsChosen() {
        BackedUpCluster world = BackedUpCluster.settled(UNPROVEN);
        world.cluster.declare(Guests.namedOn("web", "b"));
        world.cluster.orders.carryOutAll();
        world.passes(DAY);
        assertThat(world.order().node()).isEqualTo("c");

        world.made();
        world.cluster.ask(new OperatorCommand.BeginMaintenance("c"));
        world.passes(DAY);
        assertThat(world.order().node()).isEqualTo("b");
    }

    @Test
    void anotherNodeMakesTheBackupWhenItsNodeIsKilled() {
        BackedUpCluster world = new BackedUpCluster(DAILY);
        BackupOrder lost = world.order();
        world.cluster.crashUntilFenced(lost.node());
        world.ticks();
        world.passes(Duration.ofSeconds(10));

        assertThat(world.cluster.last(BackupOrderWithdrawn.class).order()).isEqualTo(lost.number());
        assertThat(world.order().node()).isEqualTo("c");
        world.cluster.report(BackedUpCluster.madeReport("db", lost, SAFE));
        assertThat(world.backups().recent()).isEmpty();
        world.made();
        assertThat(world.backups().recent()).extracting(Backup::node).containsExactly("c");
    }

    @Test
    void anOrderLastsWhileItsNodeReportsAndEndsAfterFiveSilentMinutes() {
        BackedUpCluster world = new BackedUpCluster(DAILY);
        BackupOrder first = world.order();
        world.worksFor(Duration.ofHours(2));
        world.passes(Duration.ofMinutes(4));
        assertThat(world.order()).isEqualTo(first);
        assertThat(world.backups().progress().step()).isEqualTo("reading");

        world.passes(Duration.ofMinutes(1));
        world.passes(Duration.ofSeconds(10));
        assertThat(world.order().node()).isNotEqualTo(first.node());
    }

    @Test
    void oldReplicasAreNotBackedUpAndTheBackupIsLateAfterTwiceItsInterval() {
        BackedUpCluster world = BackedUpCluster.settled(UNPROVEN);
        world.cluster.ask(new OperatorCommand.PauseReplication("db"));
        world.cluster.beatsFor(Duration.ofSeconds(130));
        world.cluster.alertClockJumps(DAY);
        world.ticks();
        assertThat(world.problems()).isEmpty();
        world.cluster.alertClockJumps(DAY);
        world.ticks();

        assertThat(world.cluster.events(BackupEvent.class))
                .containsExactly(
                        new BackupWaiting("db", "its replication is paused, so its replicas are old"),
                        new BackupLate("db"));
        assertThat(world.problems()).containsExactly(Problem.LATE);
        world.passes(Duration.ZERO);
        world.made();
        assertThat(world.problems()).isEmpty();
    }

    @Test
    void aGuestWhoseTransfersTakeLongerThanItsReplicationIntervalIsBackedUpFromItsNewestReplica() {
        BackedUpCluster world = BackedUpCluster.settled(UNPROVEN);
        Snapshot slow =
                world.cluster.orders.snapshot(world.cluster.db().lastWriter().epoch(), "a");
        world.cluster.beatsFor(Duration.ofSeconds(130));
        world.arrives(slow, "c");
        world.cluster.alertClockJumps(DAY);
        world.ticks();

        assertThat(world.order()).isNotNull().extracting(BackupOrder::replica).isEqualTo(slow);
    }

    @Test
    void aReplicaThatIsOlderThanATenthOfTheBackupIntervalIsNotBackedUp() {
        BackedUpCluster world = BackedUpCluster.settled(BackupPolicy.builder()
                .set(BackupPolicy::to, "vault")
                .set(BackupPolicy::every, Duration.ofMinutes(20))
                .set(BackupPolicy::prove, null)
                .build());
        world.cluster.beatsFor(Duration.ofSeconds(130));
        world.cluster.alertClockJumps(Duration.ofMinutes(20));
        world.ticks();

        assertThat(world.order()).isNull();
        assertThat(world.backups().waiting()).contains("fresh replica");
    }

    @Test
    void aStoppedGuestIsBackedUpFromItsNewestReplicaWithItsTrueAge() {
        BackedUpCluster world = BackedUpCluster.settled(UNPROVEN);
        world.cluster.replicated("db", "c");
        world.cluster.ask(new OperatorCommand.RequestStop("db"));
        world.cluster.orders.carryOutAll();
        world.cluster.reboot("a");
        world.passes(DAY);

        assertThat(world.order().node()).isEqualTo("c");
        assertThat(world.order().replicaAge()).isBetween(DAY, DAY.plusSeconds(5));
    }

    @Test
    void aGuestThatNeverRanIsNotLateAlsoWhenItStartsAtLast() {
        Cluster cluster = Cluster.ofThree();
        cluster.declare(
                Guests.db().with(GuestSpec::backup, DAILY).with(GuestSpec::requestedState, RequestedState.STOPPED));
        cluster.alertClockJumps(Duration.ofDays(9));
        cluster.beatsFor(Duration.ofSeconds(3));
        assertThat(cluster.events(BackupEvent.class)).isEmpty();

        cluster.ask(new OperatorCommand.RequestStart("db"));
        cluster.orders.carryOutAll();
        cluster.beatsFor(Duration.ofSeconds(3));
        assertThat(cluster.events(BackupLate.class)).isEmpty();
    }

    @Test
    void aDeadTargetIsTriedOnEachNodeSoonAndThenOnceAnHour() {
        BackedUpCluster world = new BackedUpCluster(DAILY);
        for (int minutes = 0; minutes < 12 * 60; minutes += 5) {
            if (world.order() != null) {
                world.failed(BackupFailure.Kind.UNREACHABLE);
            }
            world.passes(Duration.ofMinutes(5));
        }

        List<String> nodes = world.cluster.events(MakeBackup.class).stream()
                .map(make -> make.order().node())
                .toList();
        assertThat(nodes).startsWith("b", "c", "b", "c").hasSizeBetween(16, 18);
        assertThat(world.problems()).containsExactly(Problem.TARGET_UNREACHABLE);
    }

    @Test
    void nothingIsOrderedWhileTheClusterIsFrozen() {
        BackedUpCluster world = BackedUpCluster.settled(UNPROVEN);
        world.cluster.logLoses(3);
        world.passes(DAY);

        assertThat(world.cluster.events(BackupEvent.class))
                .containsExactly(new BackupWaiting("db", "the cluster is frozen"));
    }

    @Test
    void theScheduleSurvivesARestartOfAllVotersAndTheEndOfAlerts() {
        BackedUpCluster world = BackedUpCluster.settled(UNPROVEN);
        world.cluster.ask(new OperatorCommand.EnableAlerts(null));
        world.passes(Duration.ofHours(23));
        world.cluster.ask(new OperatorCommand.DisableAlerts());
        world.cluster.crash("a", "b", "c");
        world.cluster.silenceFor(Duration.ofMinutes(1));
        List.of("a", "b", "c").forEach(world.cluster::reboot);
        world.ticks();
        world.cluster.orders.carryOutAll();
        world.passes(Duration.ofMinutes(50));
        assertThat(world.order()).isNull();

        world.passes(Duration.ofMinutes(10));
        assertThat(world.order()).isNotNull();
    }

    @Test
    void aChangedPolicyRestartsNothingAndAnotherTargetBeginsAnew() {
        BackedUpCluster world = BackedUpCluster.settled(UNPROVEN);
        world.cluster.declare(Guests.db()
                .with(
                        GuestSpec::backup,
                        BackupPolicy.builder()
                                .set(BackupPolicy::to, "vault")
                                .set(BackupPolicy::every, Duration.ofHours(1))
                                .set(BackupPolicy::prove, null)
                                .build()));
        world.passes(Duration.ofHours(1));
        assertThat(world.order().backup()).isNotNull();

        world.cluster.declare(Guests.db()
                .with(
                        GuestSpec::backup,
                        BackupPolicy.builder()
                                .set(BackupPolicy::to, "attic")
                                .set(BackupPolicy::every, DAY)
                                .set(BackupPolicy::prove, null)
                                .build()));
        world.ticks();

        assertThat(world.cluster.last(BackupOrderWithdrawn.class).reason()).isEqualTo("its target is attic now");
        assertThat(world.order().target()).isEqualTo("attic");
        assertThat(world.order().backup()).isNull();
        assertThat(world.cluster.events(GuestEvent.GuestOrder.class)).isEmpty();
    }

    @Test
    void withoutBackupsNothingOfThemIsKeptAndNoClockRuns() {
        BackedUpCluster world = new BackedUpCluster(DAILY);
        world.cluster.declare(Guests.db());
        world.ticks();

        assertThat(world.cluster.events(BackupOrderWithdrawn.class)).hasSize(1);
        assertThat(world.backups()).isNull();
        assertThat(world.cluster.state().clock()).isEqualTo(AlertClock.ZERO);
    }

    @Test
    void onlyTheIncarnationThatWasAskedCanAnswerAndOnlyInKind() {
        BackedUpCluster world = new BackedUpCluster(DAILY);
        BackupOrder order = world.order();
        Backup backup = BackedUpCluster.madeReport("db", order, SAFE).backup();
        world.cluster.mark();

        world.cluster.report(new BackupReport.BackupMade("db", "c", order.incarnation(), order.number(), backup, SAFE));
        world.cluster.report(
                new BackupReport.BackupMade("db", "b", new Incarnation(9, 9), order.number(), backup, SAFE));
        world.cluster.report(
                new BackupReport.BackupMade("db", "b", order.incarnation(), order.number() + 1, backup, SAFE));
        world.cluster.report(BackedUpCluster.proofReport("db", order, Verdict.PROVEN, backup.id()));
        world.cluster.report(BackedUpCluster.madeReport("nobody", order, SAFE));

        assertThat(world.cluster.events()).isEmpty();
    }

    @Test
    void aBackupWithAnInvalidIdOrOfAnOlderReplicaIsAFailure() {
        BackedUpCluster world = new BackedUpCluster(DAILY);
        Snapshot old = world.order().replica();
        report(world, "../keys", old);
        world.passes(Duration.ofMinutes(1));
        report(world, BackedUpCluster.idOf(world.order()), old);

        assertThat(world.cluster.events(BackupFailureFiled.class))
                .extracting(filed -> filed.failure().kind())
                .containsExactly(BackupFailure.Kind.OTHER, BackupFailure.Kind.SOURCE);
    }

    private static void report(BackedUpCluster world, String id, Snapshot replica) {
        BackupOrder order = world.order();
        world.cluster.report(new BackupReport.BackupMade(
                "db",
                order.node(),
                order.incarnation(),
                order.number(),
                BackedUpCluster.backup(order, id, replica, ""),
                SAFE));
    }

    @Test
    void aReasonIsStoredShortAndWithoutPasswords() {
        BackedUpCluster world = new BackedUpCluster(DAILY);
        String reason = "rest:http://node:hunter2@vault/\n" + "x ".repeat(100_000);
        world.cluster.report(BackedUpCluster.failedReport("db", world.order(), BackupFailure.Kind.OTHER, reason));

        assertThat(world.backups().failure().reason())
                .doesNotContain("hunter2", "\n")
                .hasSizeLessThan(2_010);
    }

    @Test
    void anErrorInTheRulesRestsThatGuestsBackupsAndNothingElse() {
        BackedUpCluster world = BackedUpCluster.settled(UNPROVEN);
        world.cluster.ask(new RequestBackup("db"));
        Snapshot overflowing = new Snapshot(
                "s", 9, 9, Duration.ofSeconds(Long.MIN_VALUE), "a", world.cluster.machine("a").incarnation);
        world.cluster.mark();
        world.arrives(overflowing, "b");
        world.cluster.beatsFor(Duration.ofSeconds(5));

        assertThat(world.cluster.events())
                .hasExactlyElementsOfTypes(BackupRulesFailed.class, BackupRequestGivenUp.class);
        assertThat(world.problems()).containsExactly(Problem.BACKUP_FAILED);
        world.cluster.ask(new OperatorCommand.RequestStop("db"));
        assertThat(world.cluster.events(GuestEvent.StopGuest.class)).hasSize(1);
    }

    @Test
    void aYearHasADailyBackupAndAWeeklyProofOfWhichEachThirdIsOfAnOlderBackup() {
        BackedUpCluster world = new BackedUpCluster(DAILY);
        for (int day = 0; day < 365; day++) {
            world.made();
            if (world.order() != null) {
                world.proved(Verdict.PROVEN);
            }
            assertThat(world.problems()).isEmpty();
            world.passes(Duration.ofHours(23));
            assertThat(world.order()).isNull();
            world.passes(Duration.ofHours(1));
        }

        assertThat(world.cluster.events(BackupFiled.class)).hasSize(365);
        assertThat(world.cluster.events(MakeBackup.class))
                .filteredOn(make -> make.order().thorough())
                .hasSize(53);
        assertThat(world.cluster.events(ProveBackup.class))
                .hasSize(53)
                .filteredOn(prove -> prove.order().thorough())
                .hasSize(17);
        assertThat(world.cluster.events(BackupEvent.class)).hasSize(2 * (365 + 53) + 1);
        assertThat(world.backups().recent()).hasSize(Backups.RECENT_KEPT);
    }
}
