package dev.holdfast.core.decide;

import dev.holdfast.core.guest.MachineSpec;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;

/** Whether a node can run a guest that is a virtual machine, by what its beats say that it has. */
final class MachineHosting {

    private MachineHosting() {}

    /** What the node lacks; null for nothing, for a guest that is no machine, and while nothing is known of the node. */
    static String refusal(ClusterState state, GuestState guest, String node) {
        MachineSpec machine = guest.spec().machine();
        MachineHost host = state.node(node).host();
        if (machine == null || host == null) {
            return null;
        }
        GuestState counted = state.guests().get(guest.name());
        long own = counted != null && Candidates.takesRoomOn(counted, node) ? counted.machineBytes() : 0;
        long taken = state.load(node).machineBytes() - own;
        String lacking = host.lacks(machine, taken);
        return lacking == null ? null : node + " " + lacking;
    }

    /** What the node lacks, however much memory it has. */
    static String refusalApartFromMemory(GuestState guest, NodeState node) {
        MachineSpec machine = guest.spec().machine();
        String lacking = machine == null || node.host() == null ? null : node.host().lacks(machine, -machine.memoryBytes());
        return lacking == null ? null : node.name() + " " + lacking;
    }
}
