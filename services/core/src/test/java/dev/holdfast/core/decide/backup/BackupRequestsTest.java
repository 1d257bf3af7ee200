package dev.holdfast.core.decide.backup;

import static dev.holdfast.core.decide.BackedUpCluster.DAILY;
import static dev.holdfast.core.decide.BackedUpCluster.DAY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.decide.BackedUpCluster;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.Guests;
import dev.holdfast.core.event.BackupEvent.BackupFailureFiled;
import dev.holdfast.core.event.BackupEvent.BackupFiled;
import dev.holdfast.core.event.BackupEvent.BackupRequestGivenUp;
import dev.holdfast.core.event.BackupEvent.BackupRequested;
import dev.holdfast.core.event.ClusterEvent.CommandAnswered;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.health.BackupFindings.Problem;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.OperatorCommand.RequestBackup;
import dev.holdfast.core.message.OperatorCommand.RequestProof;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.Replication;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class BackupRequestsTest {

    private final BackedUpCluster world = BackedUpCluster.settled(DAILY);
    private final Cluster cluster = world.cluster;

    @Test
    void aRequestedBackupWaitsForAReplicaOfTheSnapshotThatWasTakenForIt() {
        String command = cluster.ask(new RequestBackup("db"));
        world.passes(Duration.ZERO);
        Snapshot snapshot = world.snapshotTaken();
        world.ticks();
        assertThat(world.order()).isNull();

        world.arrives(snapshot, "c");
        assertThat(world.order())
                .extracting(BackupOrder::node, BackupOrder::replica)
                .containsExactly("c", snapshot);
        world.made();
        assertThat(cluster.last(BackupFiled.class).commandId()).isEqualTo(command);
        assertThat(world.backups().request()).isNull();
    }

    @Test
    void anIncompleteBackupIsFiledAsSuchAndIsAFindingUntilOneIsComplete() {
        cluster.ask(new RequestBackup("db"));
        world.arrives(world.snapshotTaken(), "b");
        BackupOrder order = world.order();
        Backup backup = new Backup(
                BackedUpCluster.idOf(order),
                "vault",
                "b",
                order.replica(),
                Instant.EPOCH,
                Instant.EPOCH,
                1,
                2,
                3,
                false,
                Duration.ZERO,
                "restic",
                "",
                "not copied: 'mail'");
        cluster.report(new BackupReport.BackupMade("db", "b", order.incarnation(), order.number(), backup, null));

        assertThat(cluster.last(BackupFiled.class).summary()).contains("incomplete", "'mail'");
        assertThat(world.problems()).containsExactly(Problem.INCOMPLETE);

        cluster.ask(new RequestBackup("db"));
        world.arrives(world.snapshotTaken(), "b");
        world.made();
        assertThat(world.problems()).isEmpty();
    }

    @Test
    void aBackupThatWasUnderWayDoesNotEndTheRequestHoweverLongItTakes() {
        world.passes(DAY);
        String command = cluster.ask(new RequestBackup("db"));
        world.snapshotTaken();
        world.worksFor(Duration.ofHours(2));
        world.made();

        assertThat(cluster.last(BackupFiled.class).commandId()).isNull();
        assertThat(world.order().commandId()).isEqualTo(command);
    }

    @Test
    void aFailureEndsTheRequestAndTheBackupIsTriedAgainWithoutIt() {
        String command = cluster.ask(new RequestBackup("db"));
        world.arrives(world.snapshotTaken(), "b");
        world.failed(BackupFailure.Kind.FULL);
        assertThat(cluster.last(BackupFailureFiled.class).commandId()).isEqualTo(command);
        assertThat(world.problems()).containsExactly(Problem.TARGET_FULL);

        world.passes(Duration.ofSeconds(10));
        assertThat(world.order().commandId()).isNull();
    }

    @Test
    void aRegularProofGivesWayToARequestAtOnce() {
        world.passes(Duration.ofDays(7));
        world.made();
        String command = cluster.ask(new RequestBackup("db"));
        world.arrives(world.snapshotTaken(), "c");

        assertThat(world.order().commandId()).isEqualTo(command);
    }

    @Test
    void theNextRunIsAskedIfTheGuestMovesBeforeItsSnapshot() {
        String command = cluster.ask(new RequestBackup("db"));
        cluster.ask(new OperatorCommand.Switchover("db", "b"));
        cluster.orders.carryOutAll();
        world.ticks();
        world.arrives(world.snapshotTaken(), "c");

        assertThat(world.order().replica().owner()).isEqualTo("b");
        assertThat(world.order().commandId()).isEqualTo(command);
    }

    @Test
    void aRequestIsGivenUpWhenNoReplicaComesInHalfAnHour() {
        String command = cluster.ask(new RequestBackup("db"));
        world.passes(Duration.ofMinutes(29));
        assertThat(cluster.events(BackupRequestGivenUp.class)).isEmpty();

        world.passes(Duration.ofMinutes(1));
        assertThat(cluster.last(BackupRequestGivenUp.class).commandId()).isEqualTo(command);
        assertThat(world.backups().waiting()).isNull();
    }

    @Test
    void aRequestIsGivenUpWhenOneNodeAfterAnotherStaysSilent() {
        cluster.ask(new RequestProof("db", null));
        world.ticks();
        for (int i = 0; i < 6; i++) {
            world.passes(Duration.ofMinutes(5));
        }

        assertThat(cluster.last(BackupRequestGivenUp.class).reason()).contains("has reported nothing");
    }

    @Test
    void aRequestIsGivenUpWhenItsSnapshotIsDroppedOrItsGuestStops() {
        String command = cluster.ask(new RequestBackup("db"));
        Runner run = cluster.db().runners().getFirst();
        cluster.report(new ReplicaReport.SnapshotDropped(
                "db", "a", run.incarnation(), run.epoch(), 9, "too slow", null, command));
        assertThat(cluster.last(BackupRequestGivenUp.class).reason()).contains("too slow");

        cluster.ask(new RequestBackup("db"));
        cluster.ask(new OperatorCommand.RequestStop("db"));
        cluster.orders.carryOutAll();
        world.ticks();
        assertThat(cluster.last(BackupRequestGivenUp.class).reason()).contains("stopped");
    }

    @Test
    void orderAndRequestEndBeforeTheirGuestIsForgotten() {
        cluster.ask(new OperatorCommand.RequestStop("db"));
        cluster.orders.carryOutAll();
        cluster.ask(new RequestProof("db", null));
        world.ticks();
        cluster.mark();
        cluster.ask(new OperatorCommand.RemoveGuest("db", false));

        assertThat(cluster.events())
                .extracting(event -> event.getClass().getSimpleName())
                .containsSubsequence("BackupOrderWithdrawn", "BackupRequestGivenUp", "GuestRemoved");
    }

    @Test
    void whatCannotBeDoneIsRefusedWithItsRemedy() {
        assertThat(refusal(new RequestProof("db", "--help"))).contains("hex digits");
        cluster.declare(Guests.named("plain").with(GuestSpec::requestedState, RequestedState.STOPPED));
        assertThat(refusal(new RequestBackup("plain"))).contains("guest set plain backup.to=");
        cluster.declare(Guests.named("fresh")
                .with(GuestSpec::requestedState, RequestedState.STOPPED)
                .with(GuestSpec::backup, DAILY));
        assertThat(refusal(new RequestBackup("fresh"))).contains("has never run");
        assertThat(refusal(new RequestProof("fresh", null))).contains("backup now fresh");
        cluster.ask(new OperatorCommand.BeginMaintenance("b"));
        cluster.ask(new OperatorCommand.BeginMaintenance("c"));
        assertThat(refusal(new RequestBackup("db"))).contains("bring one back");
        cluster.ask(new OperatorCommand.PauseReplication("db"));
        assertThat(refusal(new RequestBackup("db"))).contains("replicate resume db");
        cluster.ask(new OperatorCommand.RequestStop("db"));
        cluster.orders.carryOutAll();
        assertThat(refusal(new RequestBackup("db"))).contains("replicate resume db");
        cluster.ask(new OperatorCommand.ResumeReplication("db"));
        assertThat(refusal(new RequestBackup("db"))).contains("bring one back");
        assertThat(cluster.events(BackupRequested.class)).isEmpty();
        cluster.ask(new RequestProof("db", null));
        assertThat(refusal(new RequestProof("db", null))).contains("still open");
    }

    private String refusal(OperatorCommand.Request request) {
        cluster.ask(request);
        CommandAnswered answer = cluster.last(CommandAnswered.class);
        assertThat(answer.accepted()).isFalse();
        return answer.summary();
    }

    @Test
    void aVolumeThatARestoreReplacedIsListedAndTheLiveOneStays() {
        cluster.report(new ReplicaReport.SetAsideDone(
                "db", "a", cluster.machine("a").incarnation, 0, "before-restore-2", 42, null));

        assertThat(cluster.db().replication().branches())
                .extracting(Replication.Branch::aside)
                .containsExactly("before-restore-2");
        assertThat(cluster.db().liveCopies()).containsExactly("a");
    }
}
