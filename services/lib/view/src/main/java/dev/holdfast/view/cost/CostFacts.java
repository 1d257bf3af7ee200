package dev.holdfast.view.cost;

import dev.holdfast.core.readiness.BeatClocks;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.view.overview.Overview;
import dev.holdfast.view.read.LastBeats;
import java.util.List;
import java.util.Set;

/**
 * What a cost is worked out from. The published state is some seconds behind the nodes.
 *
 * @param beats the newest heartbeats, which show how old replicas are
 * @param silent nodes that the state calls live, but that send no heartbeat now
 * @param behind voters whose copy of the log is not in sync
 */
public record CostFacts(ClusterState state, LastBeats beats, Set<String> silent, Set<String> behind) {

    public CostFacts {
        state = clocks(beats).withGuards(state);
        silent = Set.copyOf(silent);
        behind = Set.copyOf(behind);
    }

    /** Of a state alone. */
    public static CostFacts of(ClusterState state) {
        return new CostFacts(state, LastBeats.of(List.of()), Set.of(), Set.of());
    }

    /** Of an overview that is current. */
    public static CostFacts of(Overview overview) {
        return new CostFacts(overview.state(), overview.beats(), Set.of(), Set.of());
    }

    BeatClocks clocks() {
        return clocks(beats);
    }

    private static BeatClocks clocks(LastBeats beats) {
        return new BeatClocks(node -> beats.of(node).map(LastBeats.Beat::beat));
    }

    /** Whether a node other than those may count again in a moment. */
    public boolean hasDoubtsBeside(Set<String> nodes) {
        return !nodes.containsAll(silent) || !nodes.containsAll(behind);
    }
}
