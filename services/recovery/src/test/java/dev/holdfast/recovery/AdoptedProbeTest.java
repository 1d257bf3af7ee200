package dev.holdfast.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.ProbeSpec;
import dev.holdfast.core.guest.ProbeTiming;
import dev.holdfast.core.guest.VolumeKind;
import dev.holdfast.core.message.GuestReport.GuestHealth;
import dev.holdfast.core.message.GuestReport.GuestStarted;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.Attempts;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.LogTimer;
import dev.holdfast.core.state.Replication;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a guest is probed after a restart of the node's process. */
@NullMarked
class AdoptedProbeTest extends WorkerFixture {

    private static final String GOT_TIME_TO_START = "(probe.startWithin)";

    private Duration startWithin = Duration.ofHours(1);

    @Test
    void aDeadServiceThatAnsweredBeforeIsDownWithoutWaitingForItsStart() throws Exception {
        givenADeadServiceAndANewProcess();
        known = logged(spec(VolumeKind.ANY), EPOCH, true);

        adopt();

        assertThat(down()).doesNotContain(GOT_TIME_TO_START);
    }

    @Test
    void theSameHoldsIfTheStateIsReadLate() throws Exception {
        givenADeadServiceAndANewProcess();
        adopt();
        assertThat(allReports.poll(500, TimeUnit.MILLISECONDS)).isNull();

        known = logged(spec(VolumeKind.ANY), EPOCH, true);

        assertThat(down()).doesNotContain(GOT_TIME_TO_START);
    }

    @Test
    void aGuestThatAnswersAgainIsReportedAsAnswering() throws Exception {
        givenARunningGuest();
        restartRecovery();
        allReports.clear();
        known = logged(spec(VolumeKind.ANY), EPOCH, true);

        adopt();

        assertThat(next(GuestHealth.class).answering()).isTrue();
    }

    /** The log shows a guest that starts, reboots, works or is down as not answering. */
    @ParameterizedTest
    @CsvSource({"7, false", "6, true"})
    void aGuestThatDoesNotAnswerInThisRunKeepsItsTimeToStart(long epoch, boolean answering) throws Exception {
        startWithin = Duration.ofSeconds(1);
        givenADeadServiceAndANewProcess();
        known = logged(spec(VolumeKind.ANY), epoch, answering);

        adopt();

        assertThat(down()).contains(GOT_TIME_TO_START);
    }

    @Test
    void aProbeThatWasChangedBeforeTheAdoptionKeepsItsTimeToStart() throws Exception {
        givenADeadServiceAndANewProcess();
        known = logged(withTimeToStart(Duration.ofSeconds(1)), EPOCH, true);

        adopt();

        assertThat(down()).contains(GOT_TIME_TO_START);
    }

    private void givenADeadServiceAndANewProcess() throws IOException {
        service.close();
        givenARunningGuest();
        restartRecovery();
        allReports.clear();
    }

    private void adopt() throws InterruptedException {
        start(EPOCH);
        next(GuestStarted.class);
    }

    private String down() throws InterruptedException {
        GuestHealth health = next(GuestHealth.class);
        assertThat(health.answering()).isFalse();
        return health.detail();
    }

    private static Optional<GuestState> logged(GuestSpec spec, long epoch, boolean answering) {
        Runner runner = new Runner("a", NOW, epoch);
        return Optional.of(new GuestState(
                spec.name(),
                spec,
                spec.requestedState(),
                false,
                new GuestPhase.Running(runner, answering, LogTimer.startingAfter(0)),
                List.of(runner),
                List.of(),
                null,
                Map.of(),
                Set.of(),
                null,
                Map.of(),
                null,
                null,
                0,
                Attempts.NONE,
                null,
                null,
                false,
                Replication.NONE));
    }

    @Override
    GuestSpec spec(VolumeKind volume) {
        return withTimeToStart(startWithin);
    }

    private GuestSpec withTimeToStart(Duration time) {
        ProbeTiming timing = ProbeTiming.DEFAULT
                .with(ProbeTiming::interval, Duration.ofMillis(100))
                .with(ProbeTiming::startWithin, time);
        return super.spec(VolumeKind.ANY)
                .with(GuestSpec::probe, ProbeSpec.Tcp.DEFAULT.with(ProbeSpec.Tcp::timing, timing));
    }
}
