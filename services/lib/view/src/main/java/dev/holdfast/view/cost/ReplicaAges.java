package dev.holdfast.view.cost;

import dev.holdfast.core.decide.placement.PlacementRules;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.view.output.Span;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** How far back a failover would set a guest. {@link FailoverForecast} asks only whether a replica is there. */
final class ReplicaAges {

    private final Map<String, Map<String, Duration>> ages;

    ReplicaAges(CostFacts facts) {
        this.ages = facts.clocks().copies(facts.state());
    }

    /** Says so if the newest replica that a failover could use is late. */
    Optional<String> late(ClusterState state, GuestState guest, Set<String> without) {
        return newest(state, guest, without)
                .filter(replica ->
                        GuestFindings.isLate(guest, replica.getKey(), replica.getValue()) || isTooOld(guest, replica))
                .map(ReplicaAges::says);
    }

    /** Says so if a failover would wait for a person to accept the loss. */
    Optional<String> tooOld(ClusterState state, GuestState guest, Set<String> without) {
        if (guest.completeMirror()
                .filter(mirror -> !without.contains(mirror.node()))
                .isPresent()) {
            return Optional.empty();
        }
        if (guest.spec().replication().isSynchronous() && guest.spec().maxDataLoss() == null) {
            return Optional.of("no mirror that is in sync would be left");
        }
        return newest(state, guest, without)
                .filter(replica -> isTooOld(guest, replica))
                .map(replica -> says(replica) + ", more than maxDataLoss "
                        + DurationText.of(guest.spec().maxDataLoss()));
    }

    private Optional<Map.Entry<String, Duration>> newest(ClusterState state, GuestState guest, Set<String> without) {
        return ages.getOrDefault(guest.name(), Map.of()).entrySet().stream()
                .filter(replica -> !without.contains(replica.getKey())
                        && guest.replicas().containsKey(replica.getKey())
                        && PlacementRules.refusal(state, guest, replica.getKey()) == null)
                .min(Map.Entry.<String, Duration>comparingByValue().thenComparing(Map.Entry.comparingByKey()));
    }

    private static boolean isTooOld(GuestState guest, Map.Entry<String, Duration> replica) {
        Duration most = guest.spec().maxDataLoss();
        return most != null && replica.getValue().compareTo(most) > 0;
    }

    private static String says(Map.Entry<String, Duration> replica) {
        return "its newest replica left, on " + replica.getKey() + ", is " + Span.of(replica.getValue()) + " old";
    }
}
