package dev.holdfast.core.guard;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.promise.GuardLease;
import dev.holdfast.core.promise.ServicesWatch;
import dev.holdfast.core.promise.ServingRuns;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a guard knows of the current incarnation, from its beginning to its end.
 *
 * @param client the connection that has begun or resumed it; {@link #NO_CLIENT} while its services are away
 * @param lease null until the first heartbeat is announced
 * @param renewedTo the deadline of the last renewal, before a watchdog device shortened it
 * @param asksPaused whether the services hold their heartbeats back on purpose, so that promises must not keep the lease
 * @param isStopping whether the node is being stopped. Then nothing starts, and no process resumes the incarnation
 * @param serving as of the last ask
 */
@NullMarked
public record GuardSession(
        Incarnation incarnation,
        long client,
        ServicesWatch services,
        @Nullable GuardLease lease,
        Duration renewedTo,
        boolean asksPaused,
        boolean isStopping,
        ServingRuns serving) {

    public static final long NO_CLIENT = 0;

    static GuardSession begun(Incarnation incarnation, long client, Duration now) {
        return new GuardSession(
                incarnation, client, ServicesWatch.since(now), null, Duration.ZERO, false, false, ServingRuns.NONE);
    }

    /** A guard is armed only after the first heartbeat was announced. */
    public GuardLease announcedLease() {
        return Objects.requireNonNull(lease);
    }

    boolean isHeldBy(long connection, Incarnation named) {
        return client == connection && incarnation.equals(named);
    }

    GuardSession withClient(long next) {
        return new GuardSession(incarnation, next, services, lease, renewedTo, asksPaused, isStopping, serving);
    }

    GuardSession with(ServicesWatch next) {
        return new GuardSession(incarnation, client, next, lease, renewedTo, asksPaused, isStopping, serving);
    }

    GuardSession with(GuardLease next) {
        return new GuardSession(incarnation, client, services, next, renewedTo, asksPaused, isStopping, serving);
    }

    GuardSession withRenewal(Duration deadline) {
        return new GuardSession(incarnation, client, services, lease, deadline, asksPaused, isStopping, serving);
    }

    GuardSession withAsksPaused(boolean paused) {
        return new GuardSession(incarnation, client, services, lease, renewedTo, paused, isStopping, serving);
    }

    GuardSession stopping() {
        return new GuardSession(incarnation, client, services, lease, renewedTo, asksPaused, true, serving);
    }

    GuardSession with(ServingRuns next) {
        return new GuardSession(incarnation, client, services, lease, renewedTo, asksPaused, isStopping, next);
    }
}
