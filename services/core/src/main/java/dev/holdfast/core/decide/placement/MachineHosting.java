package dev.holdfast.core.decide.placement;

import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;

/** Whether a node can run a guest that is a virtual machine, by what its beats say that it has. */
public final class MachineHosting {

    private MachineHosting() {}

    /** What the node lacks; null for nothing, for a guest that is no machine, and while nothing is known of the node. */
    static Reason refusal(ClusterState state, GuestState guest, String node) {
        MachineSpec machine = guest.spec().machine();
        MachineHost host = state.node(node).host();
        if (machine == null || host == null) {
            return null;
        }
        GuestState counted = state.guests().get(guest.name());
        long own = counted != null && Candidates.takesRoomOn(counted, node) ? counted.machineBytes() : 0;
        long taken = state.load(node).machineBytes() - own;
        Reason lacking = host.lacks(machine, taken);
        return lacking == null ? null : Reason.of("node-lacks", "%s %s", node, lacking);
    }

    /**
     * Whether machines that are stopped for a move, and have no destination yet, may take the memory that this one needs on
     * the node. It then runs on until they have one.
     */
    public static boolean mayLoseItsRoom(ClusterState state, GuestState guest, String node) {
        MachineHost host = state.node(node).host();
        if (!state.hasRules(RulesVersion.V3) || guest.spec().machine() == null || host == null) {
            return false;
        }
        long leaving = state.guests().values().stream()
                .filter(MachineHosting::awaitsDestination)
                .mapToLong(GuestState::machineBytes)
                .sum();
        return leaving > 0 && host.lacks(guest.spec().machine(), state.load(node).machineBytes() + leaving) != null;
    }

    private static boolean awaitsDestination(GuestState guest) {
        return guest.move() != null
                && guest.isWanted()
                && (guest.phase() instanceof GuestPhase.Stopping
                        || guest.phase() instanceof GuestPhase.Idle && guest.waiting() == null);
    }

    /** What the node lacks, however much memory it has. */
    static Reason refusalApartFromMemory(GuestState guest, NodeState node) {
        MachineSpec machine = guest.spec().machine();
        Reason lacking =
                machine == null || node.host() == null ? null : node.host().lacks(machine, -machine.memoryBytes());
        return lacking == null ? null : Reason.of("node-lacks", "%s %s", node.name(), lacking);
    }
}
