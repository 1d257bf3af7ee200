package dev.holdfast.recovery.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.ProbeTiming;
import dev.holdfast.core.probe.ProbeInput;
import dev.holdfast.core.probe.ProbeJudge;
import dev.holdfast.core.probe.ProbeResult;
import dev.holdfast.core.probe.ProbeState;
import dev.holdfast.guard.client.PauseLog;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How long a program with the default probe may be silent, by what its node does meanwhile. */
class CircumstancesTest {
    private static final ProbeTiming TIMING = ProbeTiming.DEFAULT;
    private static final int NEVER = 1000;
    private static final ProbeResult SILENT = new ProbeResult.Failing("silent");

    @TempDir
    private Path run;

    @ParameterizedTest
    @CsvSource({
        "an idle host, false, 0, 1000, 3",
        "short waits, false, 20, 1000, 3",
        "half of a processor, false, 50, 1000, 5",
        "no processor, false, 100, 1000, 21",
        "the probe itself stands still, false, 0, 5000, 30",
        "no log, true, 0, 1000, 1000"
    })
    void aFailureCountsAsFarAsTheNodeIsNotToBlame(
            String why, boolean withoutLog, int waitedPercent, long probeMs, int failures) throws InterruptedException {
        NodeSigns node = new NodeSigns(
                () -> withoutLog, since -> since.multipliedBy(waitedPercent).dividedBy(100));

        assertThat(failuresUntilDown(node, SILENT, Duration.ofMillis(probeMs), ProbeState.Phase.ANSWERING))
                .as(why)
                .isBetween(failures, failures + failures / 20);
    }

    @ParameterizedTest
    @CsvSource({"0.2, 3", "0.5, 6", "1, 30"})
    void anIdleGuestIsNotBlamedForTheWaitsOfItsProbe(double waitedPart, int failures) throws InterruptedException {
        NodeSigns idleGuest = new NodeSigns(() -> false, _ -> Duration.ZERO);
        ProbeResult late = new ProbeResult.Failing("late", waitedPart);

        assertThat(failuresUntilDown(idleGuest, late, TIMING.timeout(), ProbeState.Phase.ANSWERING))
                .isBetween(failures, failures + failures / 20);
    }

    @Test
    void aStartThatWaitsForTheHostHasLonger() throws InterruptedException {
        NodeSigns node = new NodeSigns(() -> false, since -> since.dividedBy(2));

        assertThat(failuresUntilDown(node, SILENT, TIMING.timeout(), ProbeState.Phase.STARTING))
                .isBetween(118, 120);
    }

    private int failuresUntilDown(NodeSigns node, ProbeResult failure, Duration each, ProbeState.Phase phase)
            throws InterruptedException {
        Circumstances circumstances = new Circumstances(new PauseLog(run, "db", 1), node, null);
        circumstances.of(new ProbeResult.Answering(Duration.ZERO), 0, 0, TIMING.timeout());
        ProbeJudge judge = new ProbeJudge(TIMING, false);
        ProbeState state = new ProbeState(phase, Duration.ZERO, 0, null);
        int failures = 0;
        while (state.phase() != ProbeState.Phase.DOWN && failures < NEVER) {
            Duration now = each.multipliedBy(++failures);
            for (ProbeInput input :
                    circumstances.of(failure, now.minus(each).toNanos(), now.toNanos(), TIMING.timeout())) {
                state = judge.judge(state, input, now).state();
            }
        }
        return failures;
    }
}
