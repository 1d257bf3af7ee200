package dev.holdfast.simulator.invariant.power;

import dev.holdfast.core.fence.NodeFencing;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.simulator.invariant.Invariant;
import dev.holdfast.simulator.invariant.PowerStep;
import java.util.List;

/** Power fencing leaves nothing half done: tests give the right verdict and end, orders are closed, and power comes back (F10, F11). */
public final class FencingEnds extends Invariant {

    @Override
    public String sentence() {
        return "without faults exactly the right levels pass their test; every order and test ends; "
                + "a node is switched on again, or the log says why not";
    }

    /** What is still being done about the power of that node; null for nothing. */
    public static String underWay(NodeState node) {
        NodeFencing fencing = node.fencingOrNone();
        if (fencing.cut() != null || fencing.test() != null) {
            return String.valueOf(fencing.test() != null ? fencing.test() : fencing.cut());
        }
        return fencing.off() != null && fencing.off().leftOff() == null
                ? fencing.off().toString()
                : null;
    }

    @Override
    public void power(PowerStep step) {
        if (step instanceof PowerStep.Tested(String node, String level, boolean right, boolean used)) {
            require(
                    right == used,
                    level + " of " + node + (right ? " is right, and is not used" : " leads elsewhere, and is used"));
        }
        if (step instanceof PowerStep.Settled(ClusterState state, List<String> off)) {
            for (NodeState node : state.nodes().values()) {
                require(underWay(node) == null, node.name() + " does not come to the end of " + underWay(node));
                require(
                        !off.contains(node.name()) || node.fencingOrNone().off() != null,
                        node.name() + " stays off, and nobody says so");
            }
        }
    }
}
