package dev.holdfast.core.health;

import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Outage;
import java.time.Duration;

/**
 * A guest that is started for the first time since it was wanted, or moves from a live node: it does not answer for a while, and
 * nothing has failed.
 *
 * <p>Alerts are decided by these conditions, and a replay compares them: see {@link ClusterHealth}.
 */
final class PlannedChange {

    private PlannedChange() {}

    static boolean isUnderWay(GuestState guest, HealthFacts facts) {
        return guest.isWanted()
                && !GuestFindings.answers(guest)
                && !GuestFindings.isStuck(guest)
                && guest.supervised().alive() == null
                && guest.supervised().retries() == 0
                && !facts.failures().containsKey(guest.name())
                && guest.attempts().inAll(guest.spec().restart()) == 0
                && !(guest.phase() instanceof GuestPhase.Stopping stopping && stopping.failing())
                && (guest.outage() == null || isMove(guest, guest.outage()));
    }

    /** Only a move takes its guest's last data along, and it is over as soon as the guest runs. */
    private static boolean isMove(GuestState guest, Outage outage) {
        boolean hasArrived = outage.promoted() != null && Duration.ZERO.equals(outage.dataLoss())
                || guest.migration() != null && guest.runners().contains(guest.migration().target());
        return outage.suspected() == null && outage.fence() == null && (guest.move() != null || hasArrived);
    }

    /** Whether it takes longer than the guest has to answer after a start. */
    static boolean takesLong(GuestState guest, HealthFacts facts) {
        Duration within = guest.spec().probe().timing().startWithin();
        return facts.away().getOrDefault(guest.name(), Duration.ZERO).compareTo(within) > 0;
    }
}
