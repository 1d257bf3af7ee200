package dev.holdfast.view.cost;

import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.readiness.FailoverForecast;
import dev.holdfast.core.readiness.FailoverForecast.Gap;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Which guests an act leaves without a failover, or with one from old data. What was so before is not its cost. */
final class Protection {

    private final ClusterState before;
    private final Set<String> awayBefore;
    private final ReplicaAges ages;

    /** @param awayBefore nodes that take no guests, also without the act */
    Protection(ClusterState before, Set<String> awayBefore, ReplicaAges ages) {
        this.before = before;
        this.awayBefore = awayBefore;
        this.ages = ages;
    }

    /** The reason by guest, given the state after the act, the nodes that take no guests then, and its gaps. */
    Map<String, String> lost(ClusterState after, Set<String> away, List<Gap> gaps) {
        Map<String, Gap> known = new HashMap<>();
        FailoverForecast.of(before, awayBefore).forEach(gap -> known.putIfAbsent(gap.guest(), gap));
        Map<String, String> lost = new TreeMap<>();
        for (Gap gap : gaps) {
            Gap old = known.get(gap.guest());
            if (old == null || !old.isCertain() && gap.isCertain()) {
                lost.putIfAbsent(gap.guest(), says(gap));
            }
        }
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
        for (Gap gap : FailoverForecast.of(before, awayBefore)) {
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
