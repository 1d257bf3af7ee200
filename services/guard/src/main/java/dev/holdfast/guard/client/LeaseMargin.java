package dev.holdfast.guard.client;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.guard.protocol.GuardStatus;
import java.time.Duration;

/**
 * What is left of an incarnation's lease at least, by the guard's word.
 *
 * @param capped whether it is an older guard's. That one tells only its own deadline, which is never after the lease's
 *     end, and at most one watchdog time away
 */
public record LeaseMargin(Duration left, boolean capped) {

    public static final LeaseMargin NONE = new LeaseMargin(Duration.ZERO, false);

    /** @param age of the status at most */
    static LeaseMargin of(GuardStatus status, Incarnation incarnation, Duration age) {
        if (status.state() != GuardStatus.State.ARMED || !incarnation.equals(status.incarnation())) {
            return NONE;
        }
        boolean capped = status.lease() == null;
        Duration left = (capped ? status.left() : status.lease()).minus(age);
        return left.isPositive() ? new LeaseMargin(left, capped) : NONE;
    }

    public boolean isHeld() {
        return left.isPositive();
    }
}
