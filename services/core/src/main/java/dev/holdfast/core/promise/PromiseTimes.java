package dev.holdfast.core.promise;

import dev.holdfast.core.node.Timing;
import dev.holdfast.core.plan.Disarming;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The times of a node's promises, which follow from its timing.
 *
 * <p>A node asks up to one beat after its last heartbeat. So a promise is one beat shorter than a lease, and is over when rule R6
 * would fence the node anyway.
 *
 * @param span how long after an answered ask anything may run: the lease less one beat, plus the watchdog time
 * @param duration how long the other guard must keep its promise, by its own clock
 * @param interval between two asks
 * @param wd the watchdog time that the span includes
 */
public record PromiseTimes(Duration span, Duration duration, Duration interval, Duration wd) {
    private static final Duration LONGEST_INTERVAL = Duration.ofMillis(500);
    private static final int ASKS_PER_LEASE = 16;

    /** A disarmed node needs no promise. It asks for short ones, so that its peers still hear it. */
    public static PromiseTimes of(Timing timing) {
        Duration lease = Disarming.isEndless(timing.lease())
                ? timing.wd().plus(timing.beat().multipliedBy(4))
                : timing.lease();
        Duration span = lease.minus(timing.beat()).plus(timing.wd());
        double drift = (1 + timing.rho()) / (1 - timing.rho());
        return new PromiseTimes(
                span,
                Duration.ofNanos((long) Math.ceil(span.plus(timing.margin()).toNanos() * drift)),
                Collections.min(List.of(LONGEST_INTERVAL, timing.beat(), lease.dividedBy(ASKS_PER_LEASE))),
                timing.wd());
    }
}
