package dev.holdfast.simulator.invariant;

import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.state.ClusterState;
import java.util.List;

/** What physically happens to the power of a machine. Times are the world's, in nanoseconds. */
public sealed interface PowerStep {

    /**
     * A machine that ran is without power.
     *
     * @param order by which order; null if by none
     */
    record Lost(String node, FenceNode order, long at) implements PowerStep {}

    /**
     * An agent is started to switch off.
     *
     * @param read the victim's newest heartbeat that the agent's node has read; null for none
     */
    record CutBegun(FenceNode order, Heartbeat.Seen read) implements PowerStep {}

    /**
     * A level was checked or tested in a cluster without faults.
     *
     * @param right whether it switches its node's machine and no other
     * @param used whether the log would use it now
     */
    record Tested(String node, String level, boolean right, boolean used) implements PowerStep {}

    /**
     * All devices work again, and all that was begun has had its time.
     *
     * @param off the nodes that a device still keeps off
     */
    record Settled(ClusterState state, List<String> off) implements PowerStep {}
}
