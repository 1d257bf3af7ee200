package dev.holdfast.core.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guest.ProbeTiming;
import dev.holdfast.core.probe.ProbeState.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProbeJudgeTest {

    private static final ProbeTiming TIMING =
            ProbeTiming.builder()
                    .set(ProbeTiming::timeout, Duration.ofMillis(500))
                    .set(ProbeTiming::startWithin, Duration.ofSeconds(30))
                    .build();

    private static final ProbeResult SILENT = new ProbeResult.Failing("silent");

    private ProbeJudge judge = new ProbeJudge(TIMING, false);
    private final List<ProbeNews> news = new ArrayList<>();
    private ProbeState state = ProbeState.startedAt(seconds(100));

    @Test
    void aStartingGuestIsNotDownBeforeItsTimeToStartIsOver() {
        failsAt(101);
        failsAt(105);
        failsAt(129);
        assertThat(state.phase()).isEqualTo(Phase.STARTING);
        failsAt(130);
        assertThat(news).containsExactly(new ProbeNews.Down("no answer within 30 s (probe.startWithin): silent"));
    }

    @Test
    void anAdoptedGuestIsDownAfterTheUsualFailuresAndEarlierOnesDoNotCount() {
        failsAt(101);
        state = state.adopted();
        for (int failures = 1; failures < TIMING.failuresBeforeDown(); failures++) {
            failsAt(101 + failures);
        }
        assertThat(news).isEmpty();
        failsAt(110);
        assertThat(news).containsExactly(new ProbeNews.Down("silent"));
    }

    @Test
    void theFirstAnswerOfAnAdoptedGuestIsReported() {
        state = state.adopted();
        answersAt(102);
        assertThat(news).hasExactlyElementsOfTypes(ProbeNews.Answers.class);
    }

    @Test
    void eachFailureBeforeDoublesTheTimeToStartUpToAnHour() {
        assertThat(TIMING.after(0)).isEqualTo(TIMING);
        assertThat(TIMING.after(3).startWithin()).isEqualTo(Duration.ofMinutes(4));
        assertThat(TIMING.after(1_000_000).startWithin()).isEqualTo(Duration.ofHours(1));
    }

    @Test
    void theFirstAnswerIsNewsAndTheFollowingAreNot() {
        failsAt(101);
        answersAt(102);
        answersAt(103);
        assertThat(news).containsExactly(new ProbeNews.Answers(Duration.ofMillis(5), seconds(2)));
    }

    @Test
    void onlyConsecutiveFailuresTakeAnAnsweringGuestDown() {
        answersAt(101);
        failsAt(102);
        failsAt(103);
        answersAt(104);
        failsAt(105);
        failsAt(106);
        assertThat(state.phase()).isEqualTo(Phase.ANSWERING);
        failsAt(107);
        failsAt(108);
        assertThat(news).hasSize(2).last().isEqualTo(new ProbeNews.Down("silent"));
    }

    @Test
    void aGuestThatIsDownMayComeBack() {
        answersAt(101);
        failsAt(102);
        failsAt(103);
        failsAt(104);
        answersAt(105);
        assertThat(state.phase()).isEqualTo(Phase.ANSWERING);
        assertThat(state.silence()).isNull();
        assertThat(news).hasSize(3);
    }

    @Test
    void aGuestThatRefusesIsNeverDownUntilItFallsSilent() {
        answersAt(101);
        IntStream.range(102, 10_000).forEach(this::refusesAt);
        assertThat(news).hasSize(2).last().isEqualTo(new ProbeNews.Refuses("login"));

        IntStream.range(10_000, 10_003).forEach(this::failsAt);

        assertThat(news).hasSize(3).last().isEqualTo(new ProbeNews.Down("silent"));
    }

    @Test
    void aRefusalEndsAStartAtOnceAndAnAnswerEndsTheRefusal() {
        refusesAt(101);
        assertThat(judge.untilNext(state)).isEqualTo(seconds(1));
        answersAt(102);

        assertThat(news).hasExactlyElementsOfTypes(ProbeNews.Refuses.class, ProbeNews.Answers.class);
    }

    @Test
    void singleRefusalsAreNoNewsAndBreakARowOfFailures() {
        answersAt(101);
        failsAt(102);
        failsAt(103);
        refusesAt(104);
        failsAt(105);
        failsAt(106);
        answersAt(107);

        assertThat(news).hasSize(1);
    }

    @Test
    void aFailureCountsAsFarAsTheGuestWasNotPaused() {
        answersAt(101);
        IntStream.range(102, 200).forEach(second -> input(new ProbeInput.Probed(SILENT, 0), second));
        IntStream.range(200, 205).forEach(second -> input(new ProbeInput.Probed(SILENT, 0.5), second));
        assertThat(state.phase()).isEqualTo(Phase.ANSWERING);

        input(new ProbeInput.Probed(SILENT, 0.5), 205);

        assertThat(state.phase()).isEqualTo(Phase.DOWN);
    }

    @Test
    void aSilentMachineIsReportedAtOnceAndDownWhenItsDisksWereIdle() {
        aMachineAnswers();
        silent(102, 131, 0);
        assertThat(news).containsExactly(
                new ProbeNews.Works("silent; it is restarted when its disks are idle for 30 s, or after 1 h"));

        failsAt(132);

        assertThat(news).last().isEqualTo(new ProbeNews.Down("silent; its disks were idle for 30 s"));
    }

    @Test
    void aLongTimeToStartDoesNotKeepAFrozenMachineForMoreThanTwoMinutes() {
        aMachineAnswers();
        judge = new ProbeJudge(TIMING.after(5), true);

        silent(102, 222, 0);

        assertThat(news).last().isEqualTo(new ProbeNews.Down("silent; its disks were idle for 2 m"));
    }

    @Test
    void aTrickleOfWritesIsNoWork() {
        aMachineAnswers();

        silent(102, 132, 1024);

        assertThat(state.phase()).isEqualTo(Phase.DOWN);
    }

    @Test
    void aMachineThatWorksItsDisksHasAnHour() {
        aMachineAnswers();
        silent(102, 3701, 4096);
        assertThat(news).hasExactlyElementsOfTypes(ProbeNews.Works.class);

        silent(3702, 3702, 4096);

        assertThat(news).last().isEqualTo(new ProbeNews.Down("silent; it worked its disks, but was silent for 1 h"));
    }

    @Test
    void aMachineThatChecksItsDisksMayStartForLongerThanItsTimeToStart() {
        judge = new ProbeJudge(TIMING, true);

        silent(101, 700, 1 << 20);
        answersAt(701);

        assertThat(news).hasExactlyElementsOfTypes(ProbeNews.Works.class, ProbeNews.Answers.class);
    }

    @Test
    void aResetGivesTheTimeToStartAnew() {
        aMachineAnswers();
        silent(102, 130, 0);
        input(new ProbeInput.Reset(), 131);
        silent(131, 160, 0);
        assertThat(news).hasExactlyElementsOfTypes(ProbeNews.Works.class, ProbeNews.Reboots.class);

        failsAt(161);

        assertThat(news).last().isEqualTo(
                new ProbeNews.Down("no answer within 30 s (probe.startWithin): silent; its disks were idle for 30 s"));
    }

    @Test
    void aBootLoopEndsButRebootsWithAnswersBetweenThemDoNot() {
        aMachineAnswers();
        for (int second = 102; second < 150; second++) {
            input(new ProbeInput.Reset(), second);
            answersAt(second);
        }
        IntStream.range(150, 160).forEach(second -> input(new ProbeInput.Reset(), second));
        assertThat(news).noneMatch(ProbeNews.Down.class::isInstance);
        news.clear();

        IntStream.range(160, 200).forEach(second -> input(new ProbeInput.Reset(), second));

        assertThat(news).containsExactly(new ProbeNews.Down("it rebooted more than 10 times without an answer"));
    }

    @Test
    void timeSpentPausedIsNotTakenForIdleDisks() {
        aMachineAnswers();
        silent(102, 110, 0);
        input(new ProbeInput.Paused(seconds(60)), 170);

        silent(170, 191, 0);

        assertThat(state.phase()).isEqualTo(Phase.WORKING);
    }

    @Test
    void timeSpentPausedIsNotTakenFromTheTimeToStart() {
        input(new ProbeInput.Paused(seconds(20)), 121);
        failsAt(131);
        assertThat(state.phase()).isEqualTo(Phase.STARTING);
        failsAt(150);
        assertThat(state.phase()).isEqualTo(Phase.DOWN);
    }

    @Test
    void aStartingGuestIsProbedEagerlyAndARunningOneAtItsInterval() {
        assertThat(judge.untilNext(state)).isEqualTo(Duration.ofMillis(100));
        answersAt(101);
        assertThat(judge.untilNext(state)).isEqualTo(seconds(1));
    }

    private void aMachineAnswers() {
        judge = new ProbeJudge(TIMING, true);
        answersAt(101);
        news.clear();
    }

    private void silent(int from, int to, long bytesPerSecond) {
        for (int second = from; second <= to; second++) {
            input(new ProbeInput.DiskWork(bytesPerSecond), second);
            failsAt(second);
        }
    }

    private void answersAt(int second) {
        input(new ProbeInput.Probed(new ProbeResult.Answering(Duration.ofMillis(5)), 1), second);
    }

    private void refusesAt(int second) {
        input(new ProbeInput.Probed(new ProbeResult.Refusing("login"), 1), second);
    }

    private void failsAt(int second) {
        input(new ProbeInput.Probed(SILENT, 1), second);
    }

    private void input(ProbeInput input, int second) {
        ProbeJudge.Step step = judge.judge(state, input, seconds(second));
        state = step.state();
        step.news().ifPresent(news::add);
    }

    private static Duration seconds(int seconds) {
        return Duration.ofSeconds(seconds);
    }
}
