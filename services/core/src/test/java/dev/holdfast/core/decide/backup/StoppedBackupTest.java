package dev.holdfast.core.decide.backup;

import static dev.holdfast.core.decide.BackedUpCluster.UNPROVEN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.decide.BackedUpCluster;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.decide.replica.DataLoss;
import dev.holdfast.core.event.BackupEvent.BackupFiled;
import dev.holdfast.core.event.BackupEvent.BackupRequestGivenUp;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.GuestEvent.ReplicateFinal;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.OperatorCommand.RequestBackup;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code backup now} for a guest that was stopped on a. */
class StoppedBackupTest {

    private final BackedUpCluster world = BackedUpCluster.settled(UNPROVEN);
    private final Cluster cluster = world.cluster;
    private String command;
    private ReplicateFinal last;

    @BeforeEach
    void givenARequestForAStoppedGuest() {
        cluster.ask(new OperatorCommand.RequestStop("db"));
        cluster.orders.carryOutAll();
        cluster.mark();
        ask();
    }

    private void ask() {
        command = cluster.ask(new RequestBackup("db"));
        last = cluster.last(ReplicateFinal.class);
        world.ticks();
    }

    @Test
    void theBackupHoldsASnapshotOfTheStoppedVolumeAndTheGuestStaysWhereItIs() {
        Snapshot snapshot = cluster.orders.takeLast(last);
        world.ticks();
        assertThat(world.order()).isNull();

        world.arrives(snapshot, last.target());
        assertThat(world.order())
                .extracting(BackupOrder::node, BackupOrder::replica)
                .containsExactly(last.target(), snapshot);
        world.made();

        assertThat(cluster.last(BackupFiled.class).commandId()).isEqualTo(command);
        assertThat(cluster.events(GuestEvent.AttemptVoid.class)).isEmpty();
        cluster.ask(new OperatorCommand.RequestStart("db"));
        assertThat(cluster.events(GuestEvent.PromoteReplica.class)).isEmpty();
        assertThat(cluster.last(GuestEvent.StartGuest.class).node()).isEqualTo("a");
    }

    @Test
    void theReplicaMayBeReportedBeforeItsSnapshot() {
        Snapshot snapshot = cluster.orders.snapshot(last.epoch(), "a");
        world.arrives(snapshot, last.target());
        taken(snapshot);

        assertThat(world.order().replica()).isEqualTo(snapshot);
    }

    @Test
    void thatReplicaLosesNothingAlsoIfItsNodeHadRebooted() {
        cluster.reboot("a");
        world.ticks();
        assertThat(cluster.last(BackupRequestGivenUp.class).reason()).contains("restarted");

        ask();
        Snapshot snapshot = cluster.orders.takeLast(last);
        world.arrives(snapshot, last.target());
        cluster.crashUntilFenced("a");
        cluster.ask(new OperatorCommand.RequestStart("db"));

        assertThat(cluster.last(GuestEvent.PromoteReplica.class))
                .extracting(GuestEvent.PromoteReplica::node)
                .isEqualTo(last.target());
        assertThat(DataLoss.of(cluster.state(), cluster.db(), snapshot)).isZero();
    }

    @Test
    void aStartDoesNotWaitAndALateSnapshotOfTheStoppedVolumeDoesNotCount() {
        cluster.ask(new OperatorCommand.RequestStart("db"));
        assertThat(cluster.db().phase()).isInstanceOf(GuestPhase.Starting.class);
        cluster.orders.started(cluster.last(GuestEvent.StartGuest.class));
        world.arrives(cluster.orders.takeLast(last), last.target());
        assertThat(cluster.db().finalSnapshot()).isNull();
        assertThat(world.order()).isNull();

        world.arrives(world.snapshotTaken(), "c");
        assertThat(world.order().commandId()).isEqualTo(command);
    }

    @Test
    void theRequestEndsWhenTheSnapshotCannotBeSent() {
        cluster.orders.takeLast(last);
        cluster.report(
                new ReplicaReport.ReplicationFailed("db", "a", last.incarnation(), last.target(), "disk full", 3));

        assertThat(cluster.last(BackupRequestGivenUp.class).reason()).contains("disk full");
    }

    @Test
    void aVolumeThatIsOlderThanAReplicaIsNotTakenForThePresentData() {
        taken(new Snapshot("old", last.epoch(), 0, Duration.ZERO, "a", last.incarnation()));

        assertThat(cluster.last(BackupRequestGivenUp.class).reason()).contains("older than a replica");
        assertThat(cluster.db().finalSnapshot()).isNull();
        assertThat(world.order()).isNull();
    }

    private void taken(Snapshot snapshot) {
        cluster.report(new ReplicaReport.SnapshotTaken("db", "a", last.incarnation(), snapshot, 0, true));
        world.ticks();
    }
}
