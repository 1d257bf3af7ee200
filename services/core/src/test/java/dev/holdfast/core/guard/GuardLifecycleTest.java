package dev.holdfast.core.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.core.guard.GuardPhase.Armed;
import dev.holdfast.core.guard.GuardPhase.AwaitingServices;
import dev.holdfast.core.guard.GuardPhase.Unarmed;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Timing;
import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.GuardLease;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.PromiseTimes;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.core.promise.ServingRuns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each row of the table of {@link GuardLifecycle}, with a lease of 7 s and a watchdog time of 3 s. */
@NullMarked
class GuardLifecycleTest {

    private static final Timing TIMING = Timing.FAST;
    private static final PromiseTimes TIMES = PromiseTimes.of(TIMING);
    private static final Incarnation FIRST = new Incarnation(1, 1);
    private static final Incarnation SECOND = new Incarnation(1, 2);
    private static final long CLIENT = 1;
    private static final long OTHER_CLIENT = 2;
    private static final GuardInput ASK_DUE = new GuardInput.AskDue(Duration.ZERO, false, true, List.of());
    private static final GuardAction STOP_DEVICE = new GuardAction.StopDevice();

    private GuardState state = GuardState.atStart(false, null, Map.of(), Duration.ZERO);
    private Duration now = Duration.ZERO;
    private long seq;

    @Test
    void aNewGuardIsNotArmedBeforeAllEarlierGuestsAreDead() {
        begin(FIRST);
        assertRefused(arming(FIRST), Refusal.GUESTS_ALIVE);

        assertThat(take(new GuardInput.GuestsDead())).containsExactly(STOP_DEVICE);

        assertThat(state.phase()).isEqualTo(new Unarmed());
    }

    @Test
    void armingPersistsTheIncarnationFirstAndLetsGuestsRunForTheLease() {
        take(new GuardInput.GuestsDead());
        begin(FIRST);

        assertThat(take(arming(FIRST)))
                .containsExactly(
                        new GuardAction.PersistArmed(FIRST), new GuardAction.KeepUntil(TIMING.lease(), TIMING.wd()));
        assertThat(state.denialOfStart(FIRST, now)).isEmpty();
        assertThat(state.denialOfStart(SECOND, now)).isPresent();
        assertThat(state.denialOfStart(FIRST, TIMING.lease())).isPresent();
    }

    @Test
    void armingNeedsAnAnnouncedHeartbeatOfTheSameConnectionAndMoreLeaseThanWatchdogTime() {
        take(new GuardInput.GuestsDead());
        assertRefused(arming(FIRST), Refusal.INVALID);
        take(new GuardInput.Begin(CLIENT, FIRST));
        assertRefused(arming(FIRST), Refusal.INVALID);
        announce(FIRST);
        assertRefused(new GuardInput.Arm(OTHER_CLIENT, FIRST, TIMING.lease(), TIMING.wd()), Refusal.INVALID);
        assertRefused(new GuardInput.Arm(CLIENT, FIRST, TIMING.wd(), TIMING.wd()), Refusal.LEASE_TOO_SHORT);
        assertRefused(new GuardInput.Arm(CLIENT, FIRST, TIMING.lease(), Duration.ofMillis(99)), Refusal.INVALID);
        assertRefused(new GuardInput.Arm(CLIENT, FIRST, Duration.ofHours(1), TIMING.wd()), Refusal.LEASE_TOO_SHORT);
        assertThat(state.denialOfStart(FIRST, now)).isPresent();
    }

    @Test
    void anIncarnationThatAnEarlierGuardHasArmedIsNotArmedAgain() {
        state = GuardState.atStart(false, FIRST, Map.of(), now);
        take(new GuardInput.GuestsDead());
        begin(FIRST);
        assertRefused(arming(FIRST), Refusal.NOT_NEWER);
    }

    @Test
    void withADeviceTheDeadlineMovesOnlyWhenTheDeviceWasFed() {
        state = GuardState.atStart(true, null, Map.of(), now);
        take(new GuardInput.GuestsDead());
        begin(FIRST);
        GuardLease.Renewal renewal = new GuardLease.Renewal(TIMING.wd(), TIMING.wd());

        assertThat(take(arming(FIRST))).endsWith(new GuardAction.FeedDevice(renewal));
        assertThat(state.isGuarding()).isFalse();
        take(new GuardInput.DeviceFed(renewal, Duration.ofSeconds(2)));
        assertThat(state.phase()).isEqualTo(new Armed(Duration.ofSeconds(2)));

        pass(1);
        assertThat(take(ASK_DUE)).hasAtLeastOneElementOfType(GuardAction.FeedDevice.class);
        assertThat(state.phase()).isEqualTo(new Armed(Duration.ofSeconds(2)));
    }

    @Test
    void anIncarnationThatWasNeverArmedEndsWithItsConnectionOrWhenItGivesUp() {
        begin(FIRST);
        take(new GuardInput.Disconnected(OTHER_CLIENT));
        assertThat(state.session()).isNotNull();
        take(new GuardInput.Disconnected(CLIENT));
        assertThat(state.session()).isNull();

        begin(SECOND);
        assertRefused(new GuardInput.GiveUp(CLIENT, SECOND, "no log"), Refusal.NOT_ARMED);
        assertThat(state.session()).isNull();
    }

    @Test
    void onlyTheConnectionThatHoldsTheIncarnationRenewsOrEndsIt() {
        arm();
        pass(2);
        assertRefused(
                new GuardInput.Feed(OTHER_CLIENT, FIRST, TIMING.lease(), TIMING.wd()),
                Refusal.NOT_THE_ARMING_CONNECTION);
        assertRefused(new GuardInput.GiveUp(OTHER_CLIENT, FIRST, "no"), Refusal.NOT_THE_ARMING_CONNECTION);
        assertRefused(new GuardInput.Disarm(OTHER_CLIENT, FIRST, 0), Refusal.NOT_THE_ARMING_CONNECTION);
        assertRefused(new GuardInput.Begin(OTHER_CLIENT, SECOND), Refusal.ALREADY_ARMED);
        assertRefused(new GuardInput.Resume(OTHER_CLIENT), Refusal.ALREADY_ARMED);
        assertThat(state.phase()).isEqualTo(new Armed(TIMING.lease()));

        take(feeding());

        assertThat(state.phase()).isEqualTo(new Armed(now.plus(TIMING.lease())));
    }

    @Test
    void aFeedingThatWasHeldUpInTheGuardGainsNothingByThat() {
        arm();
        pass(1);
        GuardInput heldUp = feeding();
        pass(2);

        take(heldUp);

        assertThat(state.phase()).isEqualTo(new Armed(TIMING.lease().plusSeconds(1)));
    }

    @Test
    void aHeartbeatThatNamesAShorterLeaseBringsTheDeadlineForward() {
        arm();
        take(new GuardInput.Announce(
                CLIENT, FIRST, new HeartbeatNotice(2, 1, Timing.RAPID.lease(), PromiseTimes.of(Timing.RAPID))));
        assertThat(state.phase()).isEqualTo(new Armed(Timing.RAPID.lease()));
    }

    @Test
    void aFeedingAtTheDeadlineKillsTheGuestsAndTheExpiryIsFinal() {
        arm();
        now = TIMING.lease();

        assertKills(take(feeding()), Lapse.LEASE_OVER);

        assertThat(take(new GuardInput.GuestsDead())).containsExactly(STOP_DEVICE);
        assertThat(state.phase()).isInstanceOf(GuardPhase.Expired.class);
        assertRefused(feeding(), Refusal.EXPIRED);
        assertRefused(new GuardInput.Resume(OTHER_CLIENT), Refusal.NOT_ARMED);
        begin(FIRST);
        assertRefused(arming(FIRST), Refusal.NOT_NEWER);
        begin(SECOND);
        take(arming(SECOND));
        assertThat(state.denialOfStart(SECOND, now)).isEmpty();
    }

    @Test
    void servicesThatDoNotAcknowledgeAnExpiryAreKilledOnce() {
        arm();
        assertKills(take(new GuardInput.GiveUp(CLIENT, FIRST, "fenced")), Lapse.GIVEN_UP);
        assertRefused(new GuardInput.Acknowledge(SECOND), Refusal.OTHER_INCARNATION);
        pass(4);
        assertThat(take(new GuardInput.Tick())).isEmpty();
        pass(1);
        assertThat(take(new GuardInput.Tick())).singleElement().isInstanceOf(GuardAction.KillServices.class);
        assertThat(state.nextTimer()).isEmpty();
    }

    @Test
    void servicesThatAcknowledgeAnExpiryLive() {
        arm();
        take(new GuardInput.GiveUp(CLIENT, FIRST, "fenced"));
        pass(9);
        assertThat(take(new GuardInput.OtherRequest()))
                .as("after the guard itself stood still")
                .isEmpty();
        assertThat(take(new GuardInput.Acknowledge(FIRST))).isEmpty();
        assertThat(state.nextTimer()).isEmpty();
    }

    @Test
    void guestsOutliveTheServicesUntilAnotherProcessResumes() {
        arm();
        assertThat(take(new GuardInput.Disconnected(CLIENT))).isEmpty();
        assertThat(state.phase()).isEqualTo(new AwaitingServices(TIMING.lease()));
        assertThat(ask().services()).isEqualTo(ServicesState.RESTARTING);

        take(new GuardInput.Resume(OTHER_CLIENT));

        assertThat(state.denialUnlessArmedBy(OTHER_CLIENT, FIRST, now)).isEmpty();
        take(new GuardInput.Announce(OTHER_CLIENT, FIRST, notice(2, 1)));
        assertThat(ask().services())
                .as("before a new heartbeat is acknowledged")
                .isEqualTo(ServicesState.RESTARTING);
        take(new GuardInput.Announce(OTHER_CLIENT, FIRST, notice(3, 2)));
        assertThat(ask().services()).isEqualTo(ServicesState.RUNNING);
    }

    @Test
    void aNodeThatIsBeingStoppedStartsNothingAndIsNotResumed() {
        arm();
        take(new GuardInput.StopNode(FIRST));
        assertThat(state.denialOfStart(FIRST, now)).isPresent();
        assertKills(take(new GuardInput.Disconnected(CLIENT)), Lapse.CONNECTION_CLOSED);
    }

    @Test
    void itIsDisarmedOnlyWithoutGuests() {
        arm();
        assertRefused(new GuardInput.Disarm(CLIENT, FIRST, 1), Refusal.GUESTS_ALIVE);
        assertThat(take(new GuardInput.Disarm(CLIENT, FIRST, 0))).containsExactly(STOP_DEVICE);
        assertThat(state.phase()).isEqualTo(new Unarmed());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itExitsOnlyWhenAllGuestsAreDead(boolean isArmed) {
        take(new GuardInput.GuestsDead());
        if (isArmed) {
            arm();
        }
        assertThat(take(new GuardInput.Exit("asked"))).singleElement().isInstanceOf(GuardAction.KillGuests.class);
        begin(SECOND);
        assertRefused(arming(SECOND), Refusal.GUARD_ENDING);

        assertThat(take(new GuardInput.GuestsDead())).containsExactly(STOP_DEVICE);

        assertThat(state.phase()).isEqualTo(new GuardPhase.Exited());
    }

    @Test
    void aVotersPromiseRenewsTheLeaseFromTheSendingOfTheAsk() {
        arm();
        take(new GuardInput.Disconnected(CLIENT));
        pass(5);
        Ask ask = ask();
        pass(1);

        assertThat(take(new GuardInput.Promised("stranger", ask))).isEmpty();
        take(new GuardInput.Promised("b", ask));

        assertThat(state.phase())
                .isEqualTo(new AwaitingServices(ask.sentAt().plus(TIMES.span()).minus(TIMING.wd())));
    }

    @Test
    void pausedAsksGoOnWhenTheServicesEndAndThenSayThatTheDiskHangs() {
        arm();
        take(new GuardInput.PauseAsks(CLIENT, FIRST));
        assertThat(take(ASK_DUE)).isEmpty();

        take(new GuardInput.Disconnected(CLIENT));

        assertThat(take(new GuardInput.AskDue(now, true, false, List.of())))
                .last()
                .isInstanceOfSatisfying(
                        GuardAction.SendAsk.class,
                        send -> assertThat(send.ask().services()).isEqualTo(ServicesState.DISK_HANGS));
    }

    @Test
    void itPromisesOnlyWhileItIsArmedAndTheLogKnowsOfThePromise() {
        GuardInput asked = new GuardInput.Asked(
                "b", new Ask(FIRST, now, TIMES.span(), TIMES.duration(), now, ServicesState.RUNNING, false));
        arm();
        assertThat(take(asked)).containsExactly(new GuardAction.AnswerAsk(false));
        announce(FIRST);
        announce(FIRST);
        assertThat(take(asked)).containsExactly(new GuardAction.AnswerAsk(true));

        take(new GuardInput.GiveUp(CLIENT, FIRST, "fenced"));

        assertThat(take(asked)).containsExactly(new GuardAction.AnswerAsk(false));
    }

    @Test
    void aHeartbeatServiceThatStandsStillIsKilledAndItsGuestsAreNot() {
        arm();
        assertThat(liveOnPromises(20, false)).doesNotHaveAnyElementsOfTypes(GuardAction.KillServices.class);
        assertThat(liveOnPromises(1, false)).hasAtLeastOneElementOfType(GuardAction.KillServices.class);
        assertThat(state.isGuarding()).isTrue();
    }

    @Test
    void aSilentRecoveryHoldsHeartbeatsBackAndIsRestartedOnceInTenMinutes() {
        GuardAction restart = new GuardAction.KillRecovery();
        arm();
        assertThat(liveOnPromises(20, true)).doesNotContain(restart);
        assertRefused(new GuardInput.Announce(CLIENT, FIRST, notice(99, 98)), Refusal.RECOVERY_SILENT);
        assertThat(liveOnPromises(1, true)).contains(restart);

        take(new GuardInput.CheckIn(FIRST));

        assertThat(liveOnPromises(599, true)).doesNotContain(restart);
        assertThat(liveOnPromises(1, true)).contains(restart);
    }

    private List<GuardAction> liveOnPromises(int seconds, boolean announces) {
        List<GuardAction> all = new ArrayList<>();
        for (int second = 0; second < seconds; second++) {
            pass(1);
            if (announces) {
                announce(FIRST);
            }
            List<GuardAction> actions = take(ASK_DUE);
            all.addAll(actions);
            take(new GuardInput.Promised("b", askIn(actions)));
        }
        return all;
    }

    private Ask ask() {
        return askIn(take(ASK_DUE));
    }

    private static Ask askIn(List<GuardAction> actions) {
        return actions.stream()
                .flatMap(action -> action instanceof GuardAction.SendAsk(Ask ask) ? Stream.of(ask) : Stream.empty())
                .findFirst()
                .orElseThrow();
    }

    private void arm() {
        take(new GuardInput.GuestsDead());
        take(new GuardInput.SetPeers(new GuardState.Peers(Set.of("b", "c"), List.of("b", "c")), Set.of()));
        begin(FIRST);
        take(arming(FIRST));
    }

    private void begin(Incarnation incarnation) {
        take(new GuardInput.Begin(CLIENT, incarnation));
        seq = 0;
        announce(incarnation);
    }

    private void announce(Incarnation incarnation) {
        seq++;
        take(new GuardInput.Announce(CLIENT, incarnation, notice(seq, seq - 1)));
    }

    private static HeartbeatNotice notice(long number, long acknowledged) {
        return new HeartbeatNotice(number, acknowledged, TIMING.lease(), TIMES);
    }

    private GuardInput arming(Incarnation incarnation) {
        return new GuardInput.Arm(CLIENT, incarnation, now.plus(TIMING.lease()), TIMING.wd());
    }

    private GuardInput feeding() {
        return new GuardInput.Feed(CLIENT, FIRST, now.plus(TIMING.lease()), TIMING.wd());
    }

    private void pass(int seconds) {
        now = now.plusSeconds(seconds);
    }

    private List<GuardAction> take(GuardInput input) {
        return decide(input).actions();
    }

    private GuardLifecycle.Step decide(GuardInput input) {
        GuardLifecycle.Step step = GuardLifecycle.decide(state, input, new GuardLifecycle.Now(now, now));
        state = step.state();
        return step;
    }

    private void assertRefused(GuardInput input, Refusal reason) {
        GuardLifecycle.Step step = decide(input);
        assertThat(Optional.ofNullable(step.denial()).map(GuardState.Denial::reason))
                .contains(reason);
        assertThat(step.actions()).isEmpty();
    }

    private void assertKills(List<GuardAction> actions, Lapse cause) {
        assertThat(actions)
                .singleElement()
                .isInstanceOfSatisfying(
                        GuardAction.KillGuests.class,
                        kill -> assertThat(Optional.ofNullable(kill.expiry()).map(GuardPhase.Expiry::cause))
                                .contains(cause));
        assertThat(state.phase()).isInstanceOf(GuardPhase.Killing.class);
        assertThat(state.denialOfStart(FIRST, now)).isPresent();
    }

    @Test
    void aGuardSaysWhichGuestsServeOnlyWhileHeartbeatsAreMissing() {
        take(new GuardInput.GuestsDead());
        begin(FIRST);
        take(arming(FIRST));
        assertThat(take(new GuardInput.AskDue(Duration.ofSeconds(5), false, true, List.of(7L))))
                .doesNotHaveAnyElementsOfTypes(GuardAction.SendServing.class);

        pass(1);

        assertThat(servingAfter(new GuardInput.AskDue(Duration.ofSeconds(6), false, true, List.of(7L))))
                .isEqualTo(new ServingRuns(List.of(7L), Duration.ofSeconds(5)));
        assertThat(servingAfter(new GuardInput.AskDue(Duration.ofSeconds(7), false, true, List.of())))
                .isEqualTo(new ServingRuns(List.of(), Duration.ofSeconds(7)));
    }

    private ServingRuns servingAfter(GuardInput input) {
        return take(input).stream()
                .filter(GuardAction.SendServing.class::isInstance)
                .map(action -> ((GuardAction.SendServing) action).serving())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void whatAnotherGuardSaysOfItsGuestsCountsUntilItsNodeSendsHeartbeatsAgain() {
        ServingRuns runs = new ServingRuns(List.of(7L), Duration.ZERO);
        take(new GuardInput.ServingTold("b", askAt(0, ServicesState.RESTARTING), runs));

        take(new GuardInput.Asked("b", askAt(30, ServicesState.RESTARTING)));
        assertThat(state.given().view(now))
                .extractingByKey("b")
                .extracting(HeardGuard::serving)
                .isEqualTo(runs);

        take(new GuardInput.Asked("b", askAt(31, ServicesState.RUNNING)));
        assertThat(state.given().view(now))
                .extractingByKey("b")
                .extracting(HeardGuard::serving)
                .isNull();
    }

    private static Ask askAt(int second, ServicesState services) {
        Duration time = Duration.ofSeconds(second);
        return new Ask(FIRST, time, TIMES.span(), TIMES.duration(), time, services, false);
    }
}
