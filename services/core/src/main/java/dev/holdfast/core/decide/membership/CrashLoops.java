package dev.holdfast.core.decide.membership;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.promise.CrashCount;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import org.jspecify.annotations.NullMarked;

/** Rule V8: a node whose process crashes again and again gives its guests away, and takes none until that is over. */
@NullMarked
public final class CrashLoops {

    private CrashLoops() {}

    /** What the node's newest heartbeat says. */
    public static int crashes(NodeState node) {
        return node.guard() == null ? 0 : node.guard().crashes();
    }

    /** To be called for each accepted heartbeat. */
    public static void judge(Turn turn, NodeState node) {
        ClusterState state = turn.state();
        if (!state.hasRules(RulesVersion.V5) || !node.unstable() && crashes(node) < CrashCount.LOOP) {
            return;
        }
        // The cause is then not in this host, and closing one node after the other would leave none for a failover.
        boolean othersCrashToo = state.nodes().values().stream()
                .anyMatch(other -> !other.name().equals(node.name())
                        && other.mayRunWhatItNames()
                        && (other.unstable() || crashes(other) >= CrashCount.LOOP));
        String window = DurationText.of(CrashCount.WINDOW);
        if (!node.unstable() && !othersCrashToo) {
            decide(
                    turn,
                    node,
                    true,
                    Reason.of("crash-loop", "its process has crashed %s times within %s", crashes(node), window));
        } else if (node.unstable() && othersCrashToo) {
            decide(turn, node, false, Reason.of("others-crash-too", "the processes of other nodes crash too"));
        } else if (node.unstable() && crashes(node) == 0) {
            decide(turn, node, false, Reason.of("crash-loop-over", "its process has not crashed for %s", window));
        }
    }

    private static void decide(Turn turn, NodeState node, boolean isUnstable, Reason reason) {
        turn.decide(Rule.PROMISES, reason, text -> new NodeEvent.StabilityChanged(node.name(), isUnstable, text));
    }
}
