package dev.holdfast.core.decide.promise;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.placement.Candidates;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.promise.CrashCount;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Rule V8: a node whose process crashes again and again gives its guests away, and takes none until that is over. */
@NullMarked
public final class CrashLoops {

    private CrashLoops() {}

    /** To be called for each accepted heartbeat. */
    public static void judge(Turn turn, NodeState node) {
        ClusterState state = turn.state();
        if (!state.hasRules(RulesVersion.V5) || !node.unstable() && node.crashes() < CrashCount.LOOP) {
            return;
        }
        // The cause is then not in this host, and closing one node after the other would leave none for a failover.
        boolean othersCrashToo = state.nodes().values().stream()
                .anyMatch(other -> !other.name().equals(node.name())
                        && other.mayRunWhatItNames()
                        && (other.unstable() || other.crashes() >= CrashCount.LOOP));
        String window = DurationText.of(CrashCount.WINDOW);
        boolean isNeeded = state.unsettledGuests().stream().anyMatch(name -> isLastResort(state, state.guests().get(name), node.name()));
        if (!node.unstable() && !othersCrashToo && !isNeeded) {
            decide(
                    turn,
                    node,
                    true,
                    Reason.of("crash-loop", "its process has crashed %s times within %s", node.crashes(), window));
        } else if (node.unstable() && othersCrashToo) {
            decide(turn, node, false, Reason.of("others-crash-too", "the processes of other nodes crash too"));
        } else if (node.unstable() && isNeeded) {
            decide(turn, node, false, Reason.of("last-resort", "a guest that is down may need it"));
        } else if (node.unstable() && node.crashes() == 0) {
            decide(turn, node, false, Reason.of("crash-loop-over", "its process has not crashed for %s", window));
        }
    }

    private static boolean isLastResort(ClusterState state, @Nullable GuestState guest, String node) {
        if (guest == null || !guest.isWanted() || guest.lastWriter() == null || !guest.allows(node)) {
            return false;
        }
        String writer = guest.lastWriter().node();
        boolean runs = guest.runners().stream().anyMatch(run -> state.node(run.node()).isLive());
        boolean startsInPlace = !writer.equals(node) && guest.hasNewestVolumeOn(writer) && state.node(writer).takesGuests();
        if (runs || startsInPlace || !(guest.replicas().containsKey(node) || guest.hasNewestVolumeOn(node))) {
            return false;
        }
        boolean hasNewestCopy = guest.isMirroredOn(node) && !state.node(writer).isLive();
        boolean waitsForAPerson = guest.waiting() != null && state.node(writer).liveness() == Liveness.FENCED;
        return hasNewestCopy || waitsForAPerson || Candidates.of(state, guest, node).best() == null;
    }

    private static void decide(Turn turn, NodeState node, boolean isUnstable, Reason reason) {
        turn.decide(Rule.PROMISES, reason, text -> new NodeEvent.StabilityChanged(node.name(), isUnstable, text));
    }
}
