package dev.holdfast.core.decide.membership;

import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Rule G1: the only change of voters. The single voter and its two other nodes become three voters, while the cluster is disarmed. */
@NullMarked
public final class GrowthRule {

    /** How many voters a cluster has after its growth. */
    public static final int VOTERS = 3;

    private GrowthRule() {}

    /** Whether a single voter has become the first of three. A node may have missed the versions in between. */
    static boolean isGrowth(ClusterSettings current, ClusterSettings next) {
        return current.isAlone()
                && next.voters().size() == VOTERS
                && next.voters().getFirst().equals(current.voters().getFirst());
    }

    /**
     * Why a cluster with one voter cannot grow now; null if it can. With a fourth node it cannot: that node's guard could still count
     * on the first voter's promise, when the two new voters are enough to fence it.
     */
    public static @Nullable Reason obstacle(ClusterState state) {
        List<String> nodes = state.settings().nodes();
        if (nodes.size() != VOTERS) {
            return Reason.of(
                    "growth-needs-three-nodes",
                    "the cluster needs exactly three nodes to grow, and has %s; add one with 'invite', or remove one with 'node remove'",
                    String.join(", ", nodes));
        }
        List<String> away =
                nodes.stream().filter(node -> !state.node(node).isLive()).toList();
        if (!away.isEmpty()) {
            return Reason.of(
                    "growth-needs-live-nodes", "%s is not live; start it, and ask again", String.join(", ", away));
        }
        return state.whyHalted();
    }

    /** Why these settings cannot follow those with one voter; null if they can. */
    static @Nullable Reason refusalOf(ClusterState state, ClusterSettings next) {
        Reason obstacle = obstacle(state);
        if (obstacle != null) {
            return obstacle;
        }
        ClusterSettings current = state.settings();
        if (!current.disarmed() || !next.equals(current.grown(next.who(), next.why()))) {
            return Reason.of("growth-by-command", "only 'cluster grow' changes the voters; run it again");
        }
        return SettingsRule.refusalOfHaste(state, current);
    }
}
