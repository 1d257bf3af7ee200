package dev.holdfast.guard;

import dev.holdfast.core.guard.GuardLifecycle;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.HeartbeatNotice;
import dev.holdfast.core.promise.PromiseTimes;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.client.GuardClient;
import dev.holdfast.guard.protocol.PresentIncarnation;
import dev.holdfast.host.clock.SystemClock;
import dev.holdfast.host.clock.TimeLeft;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Plays the heartbeat service for a guard without peers. The log takes each heartbeat at once. The guard asks for promises only once, so
 * nothing but these calls renews its lease or feeds its device.
 */
@NullMarked
record PlayedHeartbeats(GuardClient guard, Incarnation incarnation, Duration wd) {

    private static final Duration ASK_INTERVAL = Duration.ofHours(1);

    /** For a guard without a watchdog device. */
    PlayedHeartbeats(GuardClient guard, Incarnation incarnation) {
        this(guard, incarnation, GuardLifecycle.SHORTEST_WD);
    }

    /** Begins the incarnation, and arms the guard with a lease of that length. */
    Answer<Duration> arm(Duration lease) {
        guard.begin(new PresentIncarnation(incarnation, SystemClock.INSTANCE.read(), Map.of()));
        announce(lease);
        return guard.arm(incarnation, fromNow(lease), wd);
    }

    /** From now on the lease has that length. */
    Answer<Duration> renew(Duration lease) {
        guard.checkIn(incarnation);
        announce(lease);
        return guard.feed(incarnation, fromNow(lease), wd);
    }

    private void announce(Duration lease) {
        guard.beforeHeartbeat(
                incarnation, new HeartbeatNotice(1, 1, lease, new PromiseTimes(lease, lease, ASK_INTERVAL, wd)));
    }

    private static TimeLeft fromNow(Duration lease) {
        return new TimeLeft(SystemClock.INSTANCE.read(), lease);
    }
}
