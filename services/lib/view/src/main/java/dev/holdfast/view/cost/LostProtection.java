package dev.holdfast.view.cost;

import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.readiness.FailoverForecast;
import dev.holdfast.core.readiness.FailoverForecast.Gap;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Which guests an act leaves without a failover, or with one from old data. What was so before is not its cost. */
final class LostProtection {

    private final ClusterState before;
    private final Set<String> awayBefore;
    private final ReplicaAges ages;
    private final Map<String, Gap> known = new TreeMap<>();

    /** @param awayBefore nodes that take no guests, also without the act */
    LostProtection(ClusterState before, Set<String> awayBefore, ReplicaAges ages) {
        this.before = before;
        this.awayBefore = awayBefore;
        this.ages = ages;
        FailoverForecast.of(before, awayBefore).forEach(gap -> known.putIfAbsent(gap.guest(), gap));
    }

    private boolean isNew(Gap gap) {
        Gap old = known.get(gap.guest());
        return old == null || !old.isCertain() && gap.isCertain();
    }

    /** Whether the guest could have left its node without the act, whatever it had after that. */
    boolean couldLeave(Gap gap) {
        return isNew(gap) || !known.get(gap.guest()).node().equals(gap.node());
    }

    /** The reason by guest, given the state after the act, the nodes that take no guests then, and its gaps. */
    Map<String, String> lost(ClusterState after, Set<String> away, List<Gap> gaps) {
        Map<String, String> lost = new TreeMap<>();
        gaps.stream().filter(this::isNew).forEach(gap -> lost.putIfAbsent(gap.guest(), says(gap)));
        for (GuestState guest : after.guests().values()) {
            GuestState was = before.guests().get(guest.name());
            if (was != null && was.isWanted()) {
                change(after, away, was, guest).ifPresent(reason -> lost.putIfAbsent(guest.name(), reason));
            }
        }
        return lost;
    }

    /** The gaps of guests that have a replica on those nodes. They are off, so the gaps are not new, but last now. */
    Map<String, String> lostWith(Set<String> nodes) {
        Map<String, String> lost = new TreeMap<>();
        for (Gap gap : known.values()) {
            if (nodes.stream().anyMatch(before.guests().get(gap.guest()).replicas()::containsKey)) {
                lost.putIfAbsent(gap.guest(), says(gap));
            }
        }
        return lost;
    }

    private Optional<String> change(ClusterState after, Set<String> away, GuestState was, GuestState guest) {
        if (guest.requested() == RequestedState.IGNORED) {
            return Optional.of("no restart and no failover until 'guest start'");
        }
        if (guest.replication().isPaused() && !was.replication().isPaused()) {
            return Optional.of("a failover loses all that is written from now on");
        }
        // A move brings the replica on its target up to date, and leaves a new one behind.
        boolean staysPut = guest.isWanted() && guest.move() == null;
        return staysPut && ages.late(before, was, awayBefore).isEmpty()
                ? ages.late(after, guest, away)
                : Optional.empty();
    }

    private static String says(Gap gap) {
        return "if " + gap.node() + " fails, no node " + (gap.isCertain() ? "can" : "is known to") + " take over ("
                + String.join(", ", gap.reasons()) + ")";
    }
}
