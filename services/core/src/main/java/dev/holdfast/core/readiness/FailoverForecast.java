package dev.holdfast.core.readiness;

import dev.holdfast.core.state.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Which guests would not start again after the loss of their node. For each live node in turn, all its guests are
 * placed together, in the order of their names, as the decision maker would place them.
 *
 * <p>No gap is a guest that may run on one node only, or one that only waits for its first replica. Whether the quorum
 * outlives the loss is not asked here.
 *
 * <p>Alerts are decided by the gaps and store their words, and a replay compares both.
 */
public final class FailoverForecast {

    /**
     * A guest that no node would take.
     *
     * @param node where the guest runs
     * @param reasons one for each other node on which it is allowed, beginning with that node
     */
    public record Gap(String node, String guest, List<String> reasons) {

        public Gap {
            reasons = List.copyOf(reasons);
        }

        /** False if a node might take it after all: it has no current check. */
        public boolean isCertain() {
            return reasons.stream().noneMatch(reason -> reason.endsWith(NodeChecks.UNCHECKED));
        }

        /** As a sentence without capital and full stop. */
        public String says() {
            return "if " + node + " fails, " + guest + (isCertain() ? " cannot" : " may not") + " start: "
                    + String.join(", ", reasons);
        }
    }

    /**
     * What the loss of one node means for another.
     *
     * @param arriving the guests that would come to it
     * @param memoryLeft bytes that further machines could have there afterwards; empty if it has not said what it has
     * @param gaps the guests of the lost node that no node would take
     */
    public record Share(List<String> arriving, OptionalLong memoryLeft, List<Gap> gaps) {}

    private FailoverForecast() {}

    /** @param lost null for things as they are */
    public static Share shareOf(ClusterState state, String node, String lost) {
        return new SupposedPlacement(state, Set.of()).shareOf(state.node(node), lost);
    }

    /** The gaps, in the order of the nodes and then of the guests' names. */
    public static List<Gap> of(ClusterState state) {
        return of(state, Set.of());
    }

    /**
     * The gaps if those nodes took no guests. Their own guests leave first, all together. One that finds no node is a
     * gap of the node that it is on, also if it may run there only or has no replica yet. The others count where they
     * would go.
     */
    public static List<Gap> of(ClusterState state, Set<String> without) {
        if (state.settings() == null) {
            return List.of();
        }
        SupposedPlacement placement = new SupposedPlacement(state, without);
        List<Gap> gaps = new ArrayList<>(placement.evacuate());
        for (String node : state.settings().nodes()) {
            if (state.node(node).isLive() && !without.contains(node)) {
                gaps.addAll(placement.afterLossOf(node));
            }
        }
        return List.copyOf(gaps);
    }
}
