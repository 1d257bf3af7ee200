package dev.holdfast.core.decide.alerts;

import dev.holdfast.core.alert.AlertSilence;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.AttentionEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.AlertReport;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.Observation;
import java.time.Duration;

/**
 * Alerts and claims, after all other decisions of a turn. They are looked at once in a second of log time, in a turn
 * that has decided nothing else, and not at all while nothing is on, claimed or unsent.
 */
public final class Alerting {

    private Alerting() {}

    public static void run(Turn turn) {
        if (!turn.state().attention().isIdle()) {
            // The message of an exception may differ between runs, and a replay compares the reason.
            turn.attempt(
                    () -> steps(turn),
                    Rule.ALERT,
                    e -> new AttentionEvent.AlertsFailed(e.getClass().getName()));
        }
    }

    private static void steps(Turn turn) {
        if (turn.input().body() instanceof AlertReport report) {
            Deliveries.take(turn, report);
        } else if (!turn.decisions().isEmpty()) {
            Troubles.noteLostGuests(turn);
        } else if (turn.input().heartbeatLog()) {
            Duration before = turn.state().clock().now();
            turn.observe(Observation::alertClock);
            if (!turn.state().clock().now().equals(before)) {
                timePassed(turn);
            }
        }
    }

    private static void timePassed(Turn turn) {
        AlertSilence silence = turn.state().attention().silence();
        if (silence != null && turn.state().clock().now().compareTo(silence.until()) >= 0) {
            turn.decide(
                    Rule.ALERT,
                    Reason.of("time-over", "its time is over"),
                    text -> new AttentionEvent.SilenceEnded(text));
        }
        Deliveries.followUp(turn);
        if (!turn.state().attention().alertsOn()
                && turn.state().attention().claims().isEmpty()) {
            return;
        }
        AlertConditions symptoms = new AlertConditions(turn.state());
        Claims.review(turn, symptoms);
        if (turn.state().attention().alertsOn()) {
            Troubles.review(turn, symptoms);
            DueNotifications.tell(turn, symptoms);
        }
    }
}
