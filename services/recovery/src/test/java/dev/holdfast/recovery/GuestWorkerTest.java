package dev.holdfast.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.GuestEvent.StopGuest;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.message.GuestReport.GuestStarted;
import dev.holdfast.core.message.GuestReport.GuestStopped;
import dev.holdfast.core.message.GuestReport.StartFailed;
import dev.holdfast.core.message.GuestReport.StopFailed;
import dev.holdfast.core.node.Incarnation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Rule R9 on a node. */
class GuestWorkerTest extends WorkerFixture {

    @Test
    void r9TheFloorIsOnDiskAndHeartbeatsNameTheGuestBeforeItStarts() {
        List<Object> atStart = new ArrayList<>();
        processes.onCall = () -> atStart.addAll(List.of(floor(), running.now(), reports.size()));

        start(EPOCH);

        assertThat(atStart).containsExactly(EPOCH, Map.of("db", EPOCH), 0);
        assertThat(reports)
                .containsExactly(new GuestStarted("db", EPOCH, "a", NOW, Duration.ZERO, MemoryProcesses.PROCESS.pid()));
    }

    @Test
    void r9NothingStartsIfTheFloorCannotBeWritten() throws IOException {
        Files.writeString(folder.resolve("floors"), "a file in place of the folder");

        start(EPOCH);

        assertRefused("nothing was started");
    }

    @Test
    void r9NothingStartsIfTheFloorCannotBeRead() throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("floors")).resolve("db"), "damaged");

        start(EPOCH);

        assertRefused("the epoch floor cannot be read");
    }

    @ParameterizedTest
    @CsvSource({"floors, true", "floors, false", "floors/db, true"})
    void r9AStartThatWasRefusedWithoutAFloorIsNotCarriedOutAfterARestart(String damaged, boolean holdsLease)
            throws IOException {
        Path file = folder.resolve(damaged);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "damaged");
        armed = holdsLease;
        start(EPOCH);
        only(StartFailed.class);

        Files.delete(file);
        armed = true;
        restartRecovery();
        start(EPOCH);

        assertThat(processes.startedEpochs).isEmpty();
    }

    @Test
    void r9AStartIsNotRefusedIfNeitherDiskNorGuardKeepsItsFloor() throws IOException {
        Files.writeString(folder.resolve("floors"), "a file in place of the folder");
        processes.floorRefusal = Refusal.CONNECTION_LOST;

        start(EPOCH);

        assertThat(reports).isEmpty();
        assertThat(processes.startedEpochs).isEmpty();
    }

    @Test
    void r9AGuestStartsBesideAnOlderGuardThatKeepsNoFloor() {
        processes.floorRefusal = Refusal.INVALID;

        start(EPOCH);

        only(GuestStarted.class);
    }

    @Test
    void r9ARunningGuestIsTakenOverThoughItsFloorCannotBeRead() throws IOException {
        givenARunningGuest();
        Files.writeString(folder.resolve("floors/db"), "damaged");
        restartRecovery();

        start(EPOCH);

        only(GuestStarted.class);
        assertThat(processes.startedEpochs).containsExactly(EPOCH);
    }

    @Test
    void r9AStartUnderAnOldEpochIsRefusedAndLeavesTheFloor() throws IOException {
        new FloorFile(folder).raise("db", EPOCH + 1);

        start(EPOCH);

        assertRefused("not above the floor 8");
        assertThat(floor()).isEqualTo(EPOCH + 1);
    }

    @Test
    void r9AStartForAnotherIncarnationIsIgnored() {
        worker.onStart(new StartGuest("db", EPOCH, "a", new Incarnation(1, 9), true, spec(VolumeKind.ANY)));
        awaitWorker();

        assertThat(processes.startedEpochs).isEmpty();
        assertThat(reports).isEmpty();
        assertThat(floor()).isZero();
    }

    @Test
    void r9AStartThatWasRefusedWithoutALeaseIsNotCarriedOutAfterARestart() {
        armed = false;
        start(EPOCH);
        assertRefused("the lease is not held");

        armed = true;
        restartRecovery();
        start(EPOCH);

        assertThat(processes.startedEpochs).isEmpty();
    }

    @Test
    void r9AnOrderThatIsReadTwiceStartsOneProcess() {
        start(EPOCH);
        start(EPOCH);

        assertThat(processes.startedEpochs).containsExactly(EPOCH);
        assertThat(reports).hasExactlyElementsOfTypes(GuestStarted.class);
    }

    @Test
    void r9ANewerEpochIsRefusedWhileTheOlderOneRuns() {
        start(EPOCH);
        start(EPOCH + 1);

        assertThat(processes.startedEpochs).containsExactly(EPOCH);
        assertThat(reports).hasExactlyElementsOfTypes(GuestStarted.class, StartFailed.class);
        assertThat(running.now()).isEqualTo(Map.of("db", EPOCH));
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_ARMED, true",
        "EXPIRED, true",
        "OTHER_INCARNATION, true",
        "ALREADY_RUNNING, true",
        "GUARD_ENDING, true",
        "LAUNCH_FAILED, false",
        "NO_ADDRESS, false"
    })
    void r9ARefusalOfTheGuardIsReportedAndSaysWhetherTheGuestWasTried(Refusal refusal, boolean notTried) {
        processes.refusal = refusal;

        start(EPOCH);

        assertThat(reports)
                .containsExactly(new StartFailed("db", EPOCH, "a", NOW, Duration.ZERO, notTried, false, "refused"));
        assertThat(running.now()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_ANSWER", "CONNECTION_LOST"})
    void r9AStartWithAnUnknownOutcomeIsNotReportedAsFailed(Refusal unknown) {
        processes.refusal = unknown;

        start(EPOCH);

        assertThat(reports).isEmpty();
        assertThat(running.now()).containsEntry("db", EPOCH);
    }

    @Test
    void aGuestThatNeedsAnotherKindOfVolumeIsNotStarted() {
        worker.onStart(new StartGuest("db", EPOCH, "a", NOW, true, spec(VolumeKind.ZFS)));
        awaitWorker();

        assertThat(processes.startedEpochs).isEmpty();
        assertThat(only(StartFailed.class).refused()).isFalse();
        assertThat(running.now()).isEmpty();
    }

    @Test
    void r9StoppedIsReportedOnlyAfterTheGuardHasProvenDeath() {
        givenARunningGuest();
        List<Object> atStop = new ArrayList<>();
        processes.onCall = () -> atStop.addAll(List.of(running.now(), reports.size()));

        stop(EPOCH);

        assertThat(atStop).containsExactly(Map.of("db", EPOCH), 0);
        assertThat(only(GuestStopped.class).detail()).isEqualTo("asked, signal 15");
        assertThat(running.now()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_ANSWER", "OTHER_EPOCH"})
    void r9AGuestThatIsNotProvenDeadStaysInTheHeartbeats(Refusal refusal) {
        givenARunningGuest();
        processes.refusal = refusal;

        stop(EPOCH);

        assertThat(reports).hasExactlyElementsOfTypes(StopFailed.class);
        assertThat(running.now()).containsEntry("db", EPOCH);
    }

    @Test
    void r9AStopWithoutAGuardReportsNothing() {
        givenARunningGuest();
        processes.refusal = Refusal.CONNECTION_LOST;

        stop(EPOCH);

        assertThat(reports).isEmpty();
        assertThat(running.now()).containsEntry("db", EPOCH);
    }

    @Test
    void r9AGuestThatEndedJustBeforeItsStopIsReportedOnce() {
        givenARunningGuest();
        processes.alive.clear();

        stop(EPOCH);
        exit(EPOCH);

        assertThat(only(GuestStopped.class).detail()).isEqualTo("asked, it had ended already");
    }

    @Test
    void r9AStopThatArrivesDuringTheStartWaitsForIt() {
        processes.onCall = () -> {
            processes.onCall = () -> {};
            worker.onStop(stopOrder(EPOCH));
        };

        start(EPOCH);
        awaitWorker();

        assertThat(reports).hasExactlyElementsOfTypes(GuestStarted.class, GuestStopped.class);
        assertThat(processes.alive).isEmpty();
    }

    @Test
    void r9AnEpochThatCouldStillStartIsNotReportedAsStopped() throws IOException {
        stop(EPOCH);
        assertThat(reports).isEmpty();

        new FloorFile(folder).raise("db", EPOCH);
        stop(EPOCH);
        assertThat(reports).hasExactlyElementsOfTypes(GuestStopped.class);
    }

    @Test
    void r9ARunThatTheGuardListsOrMayHoldIsNotReportedAsStopped() {
        givenARunningGuest();
        restartRecovery();

        stop(EPOCH);
        processes.refusal = Refusal.NO_ANSWER;
        stop(EPOCH);
        start(EPOCH);

        assertThat(reports).isEmpty();
    }

    @Test
    void r9AStopForAnotherIncarnationIsIgnored() {
        givenARunningGuest();

        worker.onStop(new StopGuest("db", EPOCH, "a", new Incarnation(1, 9), false, "asked"));
        awaitWorker();

        assertThat(processes.alive).hasSize(1);
        assertThat(reports).isEmpty();
    }

    @Test
    void r8OnlyTheExitOfThePresentEpochEndsTheRun() {
        givenARunningGuest();

        exit(EPOCH - 1);
        assertThat(reports).isEmpty();

        exit(EPOCH);
        assertThat(only(GuestStopped.class).asked()).isFalse();
        assertThat(running.now()).isEmpty();
    }

    @Test
    void aRestartedRecoveryAdoptsTheGuestThatStillRuns() {
        givenARunningGuest();
        restartRecovery();

        start(EPOCH);
        stop(EPOCH);

        assertThat(processes.startedEpochs).containsExactly(EPOCH);
        assertThat(reports).hasExactlyElementsOfTypes(GuestStarted.class, GuestStopped.class);
    }

    @Test
    void r8ARestartedRecoveryAdoptsAGuestAlthoughALaterStartOfItWasRefused() {
        givenARunningGuest();
        start(EPOCH + 1);
        reports.clear();
        restartRecovery();

        start(EPOCH);

        assertThat(only(GuestStarted.class).epoch()).isEqualTo(EPOCH);
    }

    @Test
    void aRestartedRecoveryReportsTheGuestThatEndedMeanwhile() {
        givenARunningGuest();
        processes.alive.clear();
        restartRecovery();

        start(EPOCH);

        assertThat(processes.startedEpochs).containsExactly(EPOCH);
        assertThat(only(GuestStopped.class).asked()).isFalse();
    }

    @Test
    void aNodeThatStopsEndsItsGuest() {
        givenARunningGuest();

        worker.onNodeStopping("maintenance");
        awaitWorker();

        assertThat(processes.alive).isEmpty();
        assertThat(only(GuestStopped.class).detail()).startsWith("maintenance");
    }

    @Test
    void aGuestWhoseServiceAnswersIsReportedAsHealthyUnderItsEpoch() throws Exception {
        start(EPOCH);

        assertThat(answers.get().epoch()).isEqualTo(EPOCH);
    }
}
