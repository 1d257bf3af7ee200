package dev.holdfast.core.promise;

import dev.holdfast.core.node.Incarnation;
import java.time.Duration;
import java.util.List;

/**
 * What a voter's guard says of another node's guard.
 *
 * @param promised whether it withholds its word for a fence. If not, it releases the node
 * @param unheard for how long that guard has not asked, up to an hour; zero while it asks
 * @param services as its last ask said
 * @param incarnation of its last ask; null while its heartbeats tell the same
 * @param clock its witness clock at that ask; null as the incarnation is
 * @param serving what that guard last said of its guests; null while its node sends heartbeats, and from a guard of release 0.4
 * @param silent the epochs of that node's guests that have stopped answering this voter's probes
 */
public record HeardGuard(
        boolean promised,
        Duration unheard,
        ServicesState services,
        Incarnation incarnation,
        Duration clock,
        ServingRuns serving,
        List<Long> silent) {

    /** Of a guard that this one has never heard. Probes may reach its guests all the same. */
    static final HeardGuard NEVER = new HeardGuard(false, Duration.ofHours(1), ServicesState.RUNNING, null, null);

    public HeardGuard {
        silent = List.copyOf(silent);
    }

    /** One that says nothing of guests. */
    public HeardGuard(
            boolean promised, Duration unheard, ServicesState services, Incarnation incarnation, Duration clock) {
        this(promised, unheard, services, incarnation, clock, null, List.of());
    }

    public HeardGuard withGuests(ServingRuns runs, List<Long> notAnswering) {
        return new HeardGuard(promised, unheard, services, incarnation, clock, runs, notAnswering);
    }

    /** Whether its last ask named a later incarnation than that one, which is null for a node that has never joined. */
    public boolean isNewerThan(Incarnation recorded) {
        return incarnation != null && recorded != null && incarnation.isNewerThan(recorded);
    }

    public boolean isHeard() {
        return unheard.isZero();
    }
}
