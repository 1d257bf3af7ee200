package dev.holdfast.node.service;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.SupervisionEvent;
import dev.holdfast.recovery.ReadinessWatch;
import jakarta.inject.Singleton;

/** Wakes the {@link ReadinessWatch} of the present incarnation when a decision concerns it. */
@Singleton
final class ReadinessChecks {

    private volatile ReadinessWatch present;

    void wakeFromNow(ReadinessWatch watch) {
        present = watch;
    }

    void see(Decision decision) {
        ReadinessWatch watch = present;
        if (watch != null
                && (decision.event() instanceof GuestEvent.GuestDeclared
                        || decision.event() instanceof GuestEvent.StartConfirmed
                        || decision.event() instanceof GuestEvent.PerformAction
                        || decision.event() instanceof SupervisionEvent.NodePassedOver)) {
            watch.wake();
        }
    }
}
