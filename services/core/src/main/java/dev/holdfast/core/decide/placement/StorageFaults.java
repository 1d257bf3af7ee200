package dev.holdfast.core.decide.placement;

import dev.holdfast.core.node.PoolStanding;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;

/** What makes the storage of a node unfit for a guest. */
public final class StorageFaults {

    private StorageFaults() {}

    /** Whether volumes on the node are lost or out of reach. */
    public static boolean isFaulted(NodeState node) {
        return node.poolStanding() == PoolStanding.FAULTED;
    }

    /** Whether the pool of the node is one that its guests have a reason to leave. */
    public static boolean drivesAway(NodeState node) {
        return node.poolStanding() != null && node.poolStanding().drivesGuestsAway();
    }

    public static Reason cause(GuestState guest, String node) {
        return Reason.of(
                "volume-damaged",
                "its volume on %s is damaged: %s",
                node,
                guest.volumes().damaged().get(node));
    }
}
