package dev.holdfast.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guard.Refusal;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.message.GuestReport.GuestAlive;
import dev.holdfast.core.message.GuestReport.GuestHealth;
import dev.holdfast.core.message.GuestReport.GuestStarted;
import dev.holdfast.core.message.GuestReport.GuestStopped;
import dev.holdfast.core.message.GuestReport.StopFailed;
import dev.holdfast.core.message.GuestReport.VolumeChecked;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.probe.ProbeNews;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.protocol.Exit;
import dev.holdfast.recovery.machine.StartedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The rows of the table in {@link RunLifecycle}. The guest's port is closed unless a test says otherwise. */
@NullMarked
class RunLifecycleTest extends WorkerFixture {

    private static final ProbeNews ANSWER = new ProbeNews.Answers(Duration.ZERO, Duration.ZERO);
    private static final ProbeNews REFUSAL = new ProbeNews.Refuses("denied");

    private final CompletableFuture<Void> migrated = new CompletableFuture<>();

    @Test
    void aStartedGuestIsReportedAndProbed() throws Exception {
        start(EPOCH);

        next(GuestStarted.class);
        assertThat(next(GuestHealth.class).answering()).isTrue();
    }

    @Test
    void theTargetOfAMigrationIsReportedWhenItRunsAndProbedASecondLater() throws Exception {
        givenAWaitingTarget();
        assertThat(allReports).isEmpty();
        long begunNanos = System.nanoTime();

        migrated.complete(null);

        next(GuestStarted.class);
        next(GuestHealth.class);
        assertThat(Duration.ofNanos(System.nanoTime() - begunNanos)).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void aTargetThatEndsWhileItWaitsIsNeverReportedAsStarted() {
        givenAWaitingTarget();

        exit(EPOCH);
        migrated.complete(null);
        awaitWorker();

        only(GuestStopped.class);
    }

    @Test
    void aTargetThatCannotBeStoppedStillWaits() {
        givenAWaitingTarget();
        processes.refusal = Refusal.NO_ANSWER;

        stop(EPOCH);
        migrated.complete(null);
        awaitWorker();

        assertThat(reports).hasExactlyElementsOfTypes(StopFailed.class, GuestStarted.class);
    }

    @Test
    void aRefusalIsAlsoReportedAsAnAnswerUnlessTheGuestWasAlive() throws Exception {
        StartGuest order = givenASilentGuest();

        probed(order, REFUSAL, REFUSAL, ANSWER, REFUSAL);

        assertThat(allReports)
                .hasExactlyElementsOfTypes(
                        GuestHealth.class, GuestAlive.class, GuestAlive.class, GuestHealth.class, GuestAlive.class);
    }

    @Test
    void aGuestThatWorksRebootsOrIsDownIsNoLongerAlive() throws Exception {
        StartGuest order = givenASilentGuest();

        probed(
                order,
                new ProbeNews.Works("updates"),
                REFUSAL,
                new ProbeNews.Reboots("reset"),
                REFUSAL,
                new ProbeNews.Down("dead"),
                REFUSAL);

        assertThat(allReports)
                .map(report -> report instanceof GuestAlive alive
                        ? alive.sign().name()
                        : ((GuestHealth) report).answering() ? "UP" : "DOWN")
                .containsExactly("WORKS", "UP", "REFUSES", "REBOOTS", "UP", "REFUSES", "DOWN", "UP", "REFUSES");
    }

    @Test
    void anEventOfAnEarlierRunChangesNothing() throws Exception {
        StartGuest earlier = givenASilentGuest();
        processes.alive.clear();
        exit(EPOCH);
        start(EPOCH + 1);

        probed(earlier, ANSWER);
        exit(EPOCH);

        assertThat(allReports).hasExactlyElementsOfTypes(GuestStopped.class, GuestStarted.class);
    }

    @Test
    void aFailedStopEndsTheProbeAndALaterEndStillNamesTheSilence() throws Exception {
        StartGuest order = givenAGuest();
        next(GuestHealth.class);
        processes.refusal = Refusal.NO_ANSWER;

        stop(EPOCH);
        probed(order, new ProbeNews.Down("dead"));
        exit(EPOCH);

        next(StopFailed.class);
        assertThat(next(GuestStopped.class).silentFor()).isPositive();
    }

    @Test
    void aGuestThatNeverAnsweredEndsWithoutASilence() throws Exception {
        givenASilentGuest();

        stop(EPOCH);

        assertThat(next(GuestStopped.class).silentFor()).isNull();
    }

    @Test
    void damageUnderARunningGuestIsReported() throws Exception {
        givenASilentGuest();

        Files.delete(folder.resolve("live"));

        assertThat(next(VolumeChecked.class).damage()).contains("live");
    }

    @Test
    void aVolumeThatIsBackIsReportedOnlyWithoutARunAndNotTwiceInARow() throws Exception {
        givenASilentGuest();
        worker.onVolumeReturned();
        exit(EPOCH);

        worker.onVolumeReturned();
        worker.onVolumeReturned();
        awaitWorker();

        assertThat(allReports).hasExactlyElementsOfTypes(GuestStopped.class, VolumeChecked.class);
    }

    private StartGuest givenASilentGuest() throws IOException, InterruptedException {
        service.close();
        return givenAGuest();
    }

    private StartGuest givenAGuest() throws InterruptedException {
        StartGuest order = new StartGuest("db", EPOCH, "a", NOW, true, spec(VolumeKind.ANY));
        worker.onStart(order);
        next(GuestStarted.class);
        return order;
    }

    private void givenAWaitingTarget() {
        StartGuest order = new StartGuest(
                "db", EPOCH, "a", NOW, false, spec(VolumeKind.ANY), null, null, new Runner("b", NOW, EPOCH - 1));
        inWorker(() -> worker.lifecycle().started(order, new Target(), 1));
    }

    private void probed(StartGuest order, ProbeNews... events) {
        inWorker(() -> List.of(events).forEach(event -> worker.lifecycle().probed(order, event)));
    }

    /** A program that runs only once its migration is complete. */
    private final class Target implements StartedProgram {

        @Override
        public CompletableFuture<Void> runs() {
            return migrated;
        }

        @Override
        public Answer<Exit> end(Duration grace, Function<Duration, Answer<Exit>> guard) {
            return guard.apply(grace);
        }

        @Override
        public String ending(Exit exit) {
            return "ended";
        }

        @Override
        public boolean hasShutDown(Exit exit) {
            return false;
        }

        @Override
        public void answers() {}

        @Override
        public void close() {}
    }
}
