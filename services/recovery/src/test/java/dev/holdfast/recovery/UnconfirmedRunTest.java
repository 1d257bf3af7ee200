package dev.holdfast.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.GuestReport.GuestStarted;
import dev.holdfast.core.message.GuestReport.GuestStopped;
import dev.holdfast.guard.protocol.GuestView;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule R9 for a run that the guard may hold and the worker has not reported. */
class UnconfirmedRunTest extends WorkerFixture {

    @Test
    void r9AStartThatSucceedsLateIsReportedAndItsExitToo() {
        givenAnUnansweredStart();
        lookAgain();
        guardHolds(GuestView.Phase.STARTING);
        lookAgain();
        assertThat(reports).isEmpty();

        guardHolds(GuestView.Phase.RUNNING);
        lookAgain();
        exit(EPOCH);

        assertThat(reports).hasExactlyElementsOfTypes(GuestStarted.class, GuestStopped.class);
        assertThat(running.now()).isEmpty();
        assertThat(paused).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void r9AStopWaitsForAnUnansweredStartAndThenEndsTheGuest(boolean wholeNode) {
        givenAnUnansweredStart();
        guardHolds(GuestView.Phase.STARTING);
        if (wholeNode) {
            worker.onNodeStopping("maintenance");
        } else {
            worker.onStop(stopOrder(EPOCH));
        }
        awaitWorker();
        assertThat(reports).isEmpty();

        guardHolds(GuestView.Phase.RUNNING);
        lookAgain();

        assertThat(reports).hasExactlyElementsOfTypes(GuestStarted.class, GuestStopped.class);
        assertThat(processes.alive).isEmpty();
        assertThat(running.now()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void r9AnUnansweredStartThatLeftNothingIsReportedOnceAndTheNextOneRuns(boolean asked) {
        givenAnUnansweredStart();
        processes.refusal = null;
        if (asked) {
            stop(EPOCH);
        }

        lookAgain();

        assertThat(only(GuestStopped.class).asked()).isEqualTo(asked);
        assertThat(running.now()).isEmpty();
        start(EPOCH + 1);
        assertThat(reports).hasExactlyElementsOfTypes(GuestStopped.class, GuestStarted.class);
    }

    @Test
    void r9AnUnansweredStartThatIsReadAgainIsReportedOnce() {
        givenAnUnansweredStart();
        guardHolds(GuestView.Phase.RUNNING);

        start(EPOCH);
        lookAgain();

        only(GuestStarted.class);
    }

    @Test
    void r9ARestartedRecoveryCarriesOutAStopThatItReadWhileTheGuestWasFrozen() {
        givenARunningGuest();
        restartRecovery();
        guardHolds(GuestView.Phase.FROZEN);
        start(EPOCH);
        stop(EPOCH);

        guardHolds(GuestView.Phase.RUNNING);
        lookAgain();

        assertThat(reports).hasExactlyElementsOfTypes(GuestStarted.class, GuestStopped.class);
        assertThat(processes.alive).isEmpty();
    }

    @Test
    void r9ALateLookForAnOlderRunLeavesTheNewerOneAlone() {
        givenARunningGuest();
        processes.alive.clear();
        restartRecovery();
        givenAnUnansweredStart();
        processes.refusal = null;
        start(EPOCH + 1);

        lookAgain();
        stop(EPOCH + 1);

        assertThat(reports).extracting(GuestReport::epoch).containsExactly(EPOCH + 1, EPOCH + 1);
        assertThat(processes.alive).isEmpty();
    }

    @Test
    void r10ARunThatIsReportedAsStoppedLeavesTheHeartbeats() {
        givenARunningGuest();
        restartRecovery();
        processes.alive.clear();

        stop(EPOCH);

        only(GuestStopped.class);
        assertThat(running.now()).isEmpty();
    }

    private void givenAnUnansweredStart() {
        processes.refusal = Refusal.NO_ANSWER;
        start(EPOCH);
    }

    /** The guard answers, and lists the guest in that phase. */
    private void guardHolds(GuestView.Phase phase) {
        processes.refusal = null;
        processes.alive.clear();
        processes.alive.add(new GuestView("db", EPOCH, NOW, phase, MemoryProcesses.PROCESS, List.of(), Duration.ZERO));
    }

    private void lookAgain() {
        List<Runnable> due = List.copyOf(paused);
        paused.clear();
        due.forEach(Runnable::run);
        awaitWorker();
    }
}
