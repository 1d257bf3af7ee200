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
import java.util.stream.Stream;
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
        boolean othersCrashToo = doOthersCrash(state, node);
        boolean isNeeded = isNeeded(state, node.name());
        String window = DurationText.of(CrashCount.WINDOW);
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

    /** The cause is then not in this host, and closing one node after the other would leave none for a failover. */
    private static boolean doOthersCrash(ClusterState state, NodeState node) {
        // A move stops guests that are well, so less is needed to prevent one than to reopen a node.
        int enough = node.unstable() ? CrashCount.LOOP : CrashCount.COMMON_CAUSE;
        return state.nodes().values().stream()
                .filter(other -> !other.name().equals(node.name()) && other.mayRunWhatItNames())
                .anyMatch(other -> other.unstable() || other.crashes() >= enough);
    }

    /** A guest on a silent node counts as settled, but its failover may come with the next heartbeat. */
    private static boolean isNeeded(ClusterState state, String node) {
        Stream<GuestState> onSilentNodes = state.nodes().values().stream()
                .filter(other -> !other.isLive())
                .flatMap(other -> state.guestsOn(other.name()).stream());
        return Stream.concat(state.unsettledGuests().stream().map(state.guests()::get), onSilentNodes)
                .anyMatch(guest -> isLastResort(state, guest, node));
    }

    private static boolean isLastResort(ClusterState state, @Nullable GuestState guest, String node) {
        if (guest == null || !guest.isWanted() || guest.lastWriter() == null || !guest.allows(node)) {
            return false;
        }
        String writer = guest.lastWriter().node();
        boolean runs =
                guest.runners().stream().anyMatch(run -> state.node(run.node()).isLive());
        boolean startsInPlace = !writer.equals(node)
                && guest.hasNewestVolumeOn(writer)
                && state.node(writer).takesGuests();
        if (runs || startsInPlace || !(guest.replicas().containsKey(node) || guest.hasNewestVolumeOn(node))) {
            return false;
        }
        boolean hasNewestCopy = guest.isMirroredOn(node) && !state.node(writer).isLive();
        boolean waitsForAPerson = guest.waiting() != null && state.node(writer).liveness() == Liveness.FENCED;
        return hasNewestCopy
                || waitsForAPerson
                || Candidates.of(state, guest, node).best() == null;
    }

    private static void decide(Turn turn, NodeState node, boolean isUnstable, Reason reason) {
        turn.decide(Rule.PROMISES, reason, text -> new NodeEvent.StabilityChanged(node.name(), isUnstable, text));
    }
}
