package dev.holdfast.core.decide;

import static dev.holdfast.core.decide.BackedUpCluster.DAY;
import static dev.holdfast.core.decide.BackedUpCluster.UNPROVEN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.event.BackupEvent.BackupTimeNoted;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.BackupReport.BackupTimeReached;
import dev.holdfast.core.message.OperatorCommand.RequestBackup;
import dev.holdfast.core.message.ReadinessReport;
import dev.holdfast.core.node.Incarnation;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** When a regular backup is due. */
class BackupTimeTest {

    private static final Instant NIGHT = Instant.parse("2026-01-10T02:30:00Z");

    private final BackedUpCluster world = BackedUpCluster.settled(UNPROVEN);
    private final Cluster cluster = world.cluster;

    @Test
    void aBackupIsMadeAtItsTimeHoweverYoungTheLastOneIs() {
        backedUpAt("02:30");
        backupNow();
        assertThat(world.order()).isNull();

        tell(1);
        world.made();
        tell(1);

        assertThat(world.order()).isNull();
        assertThat(cluster.events(BackupTimeNoted.class)).hasSize(2);
    }

    @Test
    void missedBackupsAreMadeUpOnce() {
        backedUpAt("02:30");
        tell(5);
        world.failed(BackupFailure.Kind.UNREACHABLE);
        tell(6);
        world.passes(Duration.ofMinutes(1));
        world.made();

        world.passes(Duration.ofHours(1));
        assertThat(world.order()).isNull();
    }

    @Test
    void aClockThatWasAYearAheadDoesNotHoldUpTheNextBackup() {
        backedUpAt("02:30");
        tell(365);
        world.made();
        tell(0);
        assertThat(world.order()).isNull();

        tell(1);
        assertThat(world.order()).isNotNull();
    }

    @Test
    void ifNoNodeTellsTheTimeLogTimeTakesOverAfterTheLongestDay() {
        backedUpAt("02:30");
        world.passes(Duration.ofHours(25).plusMinutes(30));
        assertThat(world.order()).isNull();

        world.passes(Duration.ofMinutes(30));
        assertThat(world.order()).isNotNull();
    }

    @Test
    void anotherTimeOfDayMakesNoBackupAtOnce() {
        backedUpAt("02:30");
        cluster.declare(Guests.db().with(GuestSpec::backup, at("11:00")));
        tell(1);

        assertThat(world.order()).isNull();
    }

    @Test
    void theTimeCountsOnlyFromALiveNodeAndForAGuestThatHasOne() {
        tell(0);
        cluster.declare(Guests.db().with(GuestSpec::backup, at("02:30")));
        cluster.report(new BackupTimeReached("db", "a", new Incarnation(77, 1), NIGHT));

        assertThat(cluster.events(BackupTimeNoted.class)).isEmpty();
    }

    @Test
    void backupNowDoesNotMoveTheIntervalAlsoIfItIsTriedAgain() {
        cluster.report(new ReadinessReport("a", cluster.machine("a").incarnation, Duration.ZERO, 1L << 30, Map.of()));
        world.passes(Duration.ofHours(6));
        backupNow();
        world.passes(Duration.ofHours(6));
        askForABackup();
        world.failed(BackupFailure.Kind.UNREACHABLE);
        world.passes(Duration.ofMinutes(1));
        world.made();

        world.passes(Duration.ofHours(12));
        world.made();

        world.passes(Duration.ofHours(23));
        assertThat(world.order()).isNull();
        world.passes(Duration.ofHours(1));
        assertThat(world.order()).isNotNull();
    }

    @Test
    void onTheLogOfAnOlderReleaseBackupNowMovesTheIntervalAsItDid() {
        world.passes(Duration.ofHours(12));
        backupNow();
        world.passes(Duration.ofHours(13));

        assertThat(world.order()).isNull();
        assertThat(world.backups().times().regular()).isNull();
    }

    private static BackupPolicy at(String time) {
        return BackupPolicy.builder()
                .set(BackupPolicy::to, "vault")
                .set(BackupPolicy::every, DAY)
                .set(BackupPolicy::prove, null)
                .set(BackupPolicy::at, time)
                .set(BackupPolicy::zone, "UTC")
                .build();
    }

    private void backedUpAt(String time) {
        cluster.declare(Guests.db().with(GuestSpec::backup, at(time)));
        tell(0);
    }

    private void tell(int day) {
        cluster.report(
                new BackupTimeReached("db", "a", cluster.machine("a").incarnation, NIGHT.plus(Duration.ofDays(day))));
        world.passes(Duration.ZERO);
    }

    private void askForABackup() {
        cluster.ask(new RequestBackup("db"));
        world.arrives(world.snapshotTaken(), "c");
    }

    private void backupNow() {
        askForABackup();
        world.made();
    }
}
