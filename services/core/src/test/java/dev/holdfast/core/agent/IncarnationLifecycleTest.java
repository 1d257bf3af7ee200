package dev.holdfast.core.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.agent.IncarnationLifecycle.Action;
import dev.holdfast.core.agent.IncarnationState.AskingGuard;
import dev.holdfast.core.agent.IncarnationState.AwaitingGuard;
import dev.holdfast.core.agent.IncarnationState.Ended;
import dev.holdfast.core.agent.IncarnationState.Failed;
import dev.holdfast.core.agent.IncarnationState.ReadingLog;
import dev.holdfast.core.agent.IncarnationState.ReadingPast;
import dev.holdfast.core.agent.IncarnationState.Refused;
import dev.holdfast.core.agent.IncarnationState.Resuming;
import dev.holdfast.core.agent.IncarnationState.Running;
import dev.holdfast.core.agent.IncarnationState.Stopping;
import dev.holdfast.core.decide.Cluster;
import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.guard.Lapse;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.NodeState;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each row of the table of {@link IncarnationLifecycle}. */
@NullMarked
class IncarnationLifecycleTest {

    private static final Incarnation FIRST = new Incarnation(1, 1);
    private static final Incarnation SECOND = new Incarnation(1, 2);
    private static final IncarnationRule.Machine NEW_HOST = new IncarnationRule.Machine("host", "boot", null);
    private static final List<IncarnationState> CURRENT =
            List.of(new Resuming(SECOND), new Running(SECOND), new Stopping(SECOND, "asked"));
    private static final List<IncarnationState> BEFORE = List.of(
            new ReadingLog(), new AskingGuard(NodeState.absent("a")), new ReadingPast(), new AwaitingGuard(FIRST));

    private IncarnationState state = new ReadingLog();

    @Test
    void aNewIncarnationBeginsOnlyAfterTheLogWasReadAndTheGuardIsQuiet() {
        assertThat(take(new IncarnationInput.GuardChecked(false, true))).isEmpty();
        assertThat(take(new IncarnationInput.LogRead(NodeState.absent("a")))).containsExactly(Action.ASK_TO_RESUME);
        assertThat(take(new IncarnationInput.GuardHoldsNone())).containsExactly(Action.READ_PAST);
        assertThat(take(new IncarnationInput.PastRead(NEW_HOST, null, null))).containsExactly(Action.CHECK_GUARD);
        assertThat(take(new IncarnationInput.GuardChecked(false, false)))
                .containsExactly(Action.WAIT, Action.CHECK_GUARD);
        assertThat(take(new IncarnationInput.GuardChecked(false, true)))
                .containsExactly(Action.BEGIN, Action.START_HEARTBEATS);
        assertThat(state).isEqualTo(new Running(FIRST));
    }

    @Test
    void theGuardsIncarnationIsResumedIfTheGuardIsStillArmed() {
        state = new AskingGuard(NodeState.absent("a"));
        assertThat(take(new IncarnationInput.GuardHolds(FIRST))).containsExactly(Action.RESUME, Action.CHECK_GUARD);
        assertThat(take(new IncarnationInput.GuardChecked(true, false))).containsExactly(Action.START_HEARTBEATS);
        assertThat(state).isEqualTo(new Running(FIRST));
    }

    @Test
    void anIncarnationThatExpiresWhileItIsResumedSendsNoHeartbeat() {
        state = new Resuming(FIRST);
        assertThat(take(new IncarnationInput.GuardChecked(false, false))).containsExactly(Action.GIVE_UP);
        assertThat(state).isInstanceOf(Failed.class);
    }

    @Test
    void anIncarnationThatTheLogHasFencedIsNotResumed() {
        Cluster cluster = Cluster.ofThree();
        cluster.crashUntilFenced("a");
        state = new AskingGuard(cluster.node("a"));

        assertThat(take(new IncarnationInput.GuardHolds(cluster.node("a").incarnation())))
                .containsExactly(Action.GIVE_UP);
        assertThat(state).isInstanceOf(Failed.class);
    }

    @Test
    void aHostThatHasForgottenWhatTheLogKnowsIsRefused() {
        state = new ReadingPast();
        assertThat(take(new IncarnationInput.PastRead(NEW_HOST, FIRST, null))).isEmpty();
        assertThat(state).isInstanceOf(Refused.class);
    }

    @Test
    void aHostWhoseDiskWentBackJoinsAnew() {
        state = new ReadingPast();
        assertThat(take(new IncarnationInput.DiskWentBack("older"))).containsExactly(Action.JOIN_ANEW);
        assertThat(state).isEqualTo(new Failed("older"));
    }

    @Test
    void beforeAnIncarnationIsKnownThereIsNothingToGiveUpOrReport() {
        for (IncarnationState before : BEFORE) {
            assertThat(IncarnationLifecycle.decide(before, new IncarnationInput.Unfit("another log", true)))
                    .isEqualTo(new IncarnationLifecycle.Step(new Refused("another log", true), List.of()));
            assertThat(IncarnationLifecycle.decide(before, new IncarnationInput.GuardLost("killed")))
                    .isEqualTo(new IncarnationLifecycle.Step(new Failed("the guard is gone: killed"), List.of()));
        }
    }

    @Test
    void eachLapseStopsTheHeartbeatsAndKillsTheGuestsBeforeItIsReportedAndIsFinal() {
        Map<IncarnationInput, Lapsed.Reason> lapses = Map.of(
                new IncarnationInput.LeaseLost(Lapsed.Reason.SUSPENDED, "asleep"), Lapsed.Reason.SUSPENDED,
                new IncarnationInput.GuardExpired(Lapse.LEASE_OVER, "over"), Lapsed.Reason.LEASE_EXPIRED,
                new IncarnationInput.GuardExpired(Lapse.GUARD_ENDING, "asked"), Lapsed.Reason.GUARD_EXPIRED,
                new IncarnationInput.GuardLost("killed"), Lapsed.Reason.GUARD_LOST,
                new IncarnationInput.Fenced(new NodeFenced("a", SECOND, "silent")), Lapsed.Reason.LEASE_EXPIRED);
        for (IncarnationState current : CURRENT) {
            lapses.forEach((lapse, reason) -> {
                state = current;
                assertThat(take(lapse)).containsExactly(Action.STOP_HEARTBEATS, Action.GIVE_UP, Action.REPORT);
                assertThat(state)
                        .isInstanceOfSatisfying(
                                Ended.class, ended -> assertThat(ended.reason()).isEqualTo(reason));
                assertThat(take(new IncarnationInput.GuardChecked(true, false))).isEmpty();
                assertThat(take(new IncarnationInput.GuestsEnded(true))).isEmpty();
            });
        }
    }

    @Test
    void theFenceOfAnEarlierIncarnationEndsNothing() {
        state = new Running(SECOND);
        assertThat(take(new IncarnationInput.Fenced(new NodeFenced("a", FIRST, "silent"))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStopIsReportedOnlyIfTheGuardIsDisarmed(boolean isDisarmed) {
        state = new Running(FIRST);
        assertThat(take(new IncarnationInput.Stop("asked"))).containsExactly(Action.END_GUESTS_AND_DISARM);

        List<Action> last = take(new IncarnationInput.GuestsEnded(isDisarmed));

        assertThat(last).startsWith(Action.STOP_HEARTBEATS).endsWith(Action.GIVE_UP);
        assertThat(last.contains(Action.REPORT)).isEqualTo(isDisarmed);
        assertThat(state).isEqualTo(new Ended(Lapsed.Reason.STOPPED, "asked"));
    }

    private List<Action> take(IncarnationInput input) {
        IncarnationLifecycle.Step step = IncarnationLifecycle.decide(state, input);
        state = step.state();
        return step.actions();
    }
}
