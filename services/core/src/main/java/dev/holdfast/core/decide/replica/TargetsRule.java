package dev.holdfast.core.decide.replica;

import dev.holdfast.core.decide.placement.Candidates;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import java.util.Comparator;
import java.util.Optional;

/** A change of {@code replication.targets} never leaves a guest's newest data behind. */
public final class TargetsRule {

    private TargetsRule() {}

    /** Why the guest cannot have these targets; null if it can. */
    public static Reason refusalOf(ClusterState state, GuestSpecChange change) {
        ReplicationPolicy policy = change.spec().replication();
        for (String node : policy.targets()) {
            if (!state.isNode(node)) {
                return Reason.of(
                        "target-unknown",
                        "replication.targets names '%s', which is no node; choose from %s",
                        node,
                        state.settings().nodes());
            }
        }
        for (String node : state.settings().nodes()) {
            if (!policy.isTarget(node) && holdsNewest(state, change, node)) {
                return Reason.of(
                        "target-left-out",
                        "replication.targets %s leaves out %s, which holds the newest data of %s; keep %2$s in the "
                                + "list until 'guest switchover' has moved the guest",
                        policy.targets(),
                        node,
                        change.spec().name());
            }
        }
        return null;
    }

    private static boolean holdsNewest(ClusterState state, GuestSpecChange change, String node) {
        GuestState guest = state.guests().get(change.spec().name());
        if (guest == null) {
            return change.earlier() != null && change.earlier().newestOn().filter(node::equals).isPresent();
        }
        return guest.hasNewestVolumeOn(node) || Candidates.takesRoomOn(guest, node);
    }

    /** A live node that is no target any more and holds a newer replica than that snapshot. */
    public static Optional<String> formerTargetAheadOf(ClusterState state, GuestState guest, Snapshot snapshot) {
        return guest.replicas().keySet().stream()
                .filter(node -> !snapshot.isAtLeast(guest.replicas().get(node)))
                .filter(node -> !guest.isTarget(node) && state.node(node).isLive() && state.isNode(node))
                .min(Comparator.comparingInt(state::positionOf));
    }
}
