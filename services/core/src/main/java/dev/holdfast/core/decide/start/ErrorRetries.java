package dev.holdfast.core.decide.start;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.event.SupervisionEvent;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Supervision;
import java.time.Duration;

/**
 * An error that came from crashes is tried again by itself. One of a guest that did not end when it was told to never is: a start
 * would be unsafe.
 */
final class ErrorRetries {

    private ErrorRetries() {}

    /** Schedules the retry, or makes it. False if neither is due. */
    static boolean take(Turn turn, GuestState guest, GuestPhase.Errored errored) {
        Supervision supervision = guest.supervised();
        Duration wait = guest.spec().restart().retryAfter(supervision.retries());
        boolean mayRetry = turn.state().hasRules(RulesVersion.V3)
                && errored.stuck() == null
                && guest.runners().isEmpty()
                && guest.requested() == RequestedState.STARTED
                && !guest.removing()
                && !wait.isZero();
        if (!mayRetry) {
            return false;
        }
        if (supervision.retryAt() == null) {
            turn.decide(Rule.RESTART_POLICY, new SupervisionEvent.RetryScheduled(guest.name(), wait));
            return true;
        }
        if (turn.state().clock().now().compareTo(supervision.retryAt()) < 0) {
            return false;
        }
        turn.decide(Rule.RESTART_POLICY, new SupervisionEvent.ErrorRetried(guest.name()));
        return true;
    }
}
