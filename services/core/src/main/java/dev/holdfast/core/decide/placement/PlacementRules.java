package dev.holdfast.core.decide.placement;

import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.util.Comparator;
import java.util.Map;
import java.util.function.ToLongFunction;

/** The rules of {@link Candidates}, for a placement that is only supposed. The caller counts guests and memory. */
public final class PlacementRules {

    private PlacementRules() {}

    /** Why the node would not take the guest even with a replica and enough memory; null if it would. Alerts store it. */
    public static String refusal(ClusterState state, GuestState guest, String node) {
        Reason refusal = Candidates.refusalApartFromMemory(state, guest, node);
        return refusal == null ? null : refusal.originalText();
    }

    /** See {@link Affinity#supposedRefusal}. Alerts store it. */
    public static String refusalByRule(
            ClusterState state, GuestState guest, String home, String node, Map<String, String> places) {
        Reason refusal = Affinity.supposedRefusal(state, guest, home, node, places);
        return refusal == null ? null : refusal.originalText();
    }

    /** What the node lacks to start the guest now, by its heartbeats and its own check; null for nothing known. */
    public static String lack(ClusterState state, GuestState guest, String node) {
        Reason byBeats = MachineHosting.refusal(state, guest, node);
        return Reason.textOf(byBeats != null ? byBeats : ReadinessRules.lack(state, guest, node));
    }

    /**
     * The best node first. Replicas of one run count as equally fresh: which of them is ahead changes with each
     * snapshot.
     *
     * @param load how many guests a node would have
     */
    public static Comparator<String> order(ClusterState state, GuestState guest, ToLongFunction<String> load) {
        return Comparator.<String, Boolean>comparing(node -> !guest.isMirroredOn(node))
                .thenComparing(Affinity.groupFirst(state, guest))
                .thenComparingLong(node -> guest.replicas().containsKey(node)
                        ? -guest.replicas().get(node).epoch()
                        : 0)
                .thenComparing(Candidates.byPreference(state, guest, load));
    }
}
