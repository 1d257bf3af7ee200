package dev.holdfast.core.guard;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.GuardLease;
import dev.holdfast.core.promise.ServingRuns;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the guard's process has to do after a transition, in the order of the list. */
@NullMarked
public sealed interface GuardAction {

    /** Write it to the disk, so that no later guard is armed for the same incarnation. */
    record PersistArmed(Incarnation incarnation) implements GuardAction {}

    /** Restart the timer of the watchdog device, and answer with {@link GuardInput.DeviceFed} if it takes that. */
    record FeedDevice(GuardLease.Renewal renewal) implements GuardAction {}

    /** Stop the timer of the watchdog device. */
    record StopDevice() implements GuardAction {}

    /** Keep the guests and their addresses until that deadline. */
    record KeepUntil(Duration deadline, Duration wd) implements GuardAction {}

    /**
     * Kill all guests, and answer with {@link GuardInput.GuestsDead} when that is proven.
     *
     * @param expiry null if no lease has ended
     */
    record KillGuests(GuardPhase.@Nullable Expiry expiry) implements GuardAction {}

    /** Kill the process that has armed or resumed last, so that the supervisor starts another. */
    record KillServices(String why) implements GuardAction {}

    /** Kill the process of the recovery service. */
    record KillRecovery() implements GuardAction {}

    /** Send it to each other voter, on each path. */
    record SendAsk(Ask ask) implements GuardAction {}

    /** Send it as an ask is sent. It gets no answer, and a guard of release 0.4 drops it. */
    record SendServing(Ask ask, ServingRuns serving) implements GuardAction {}

    /** Answer the ask that has just arrived. */
    record AnswerAsk(boolean promises) implements GuardAction {}
}
