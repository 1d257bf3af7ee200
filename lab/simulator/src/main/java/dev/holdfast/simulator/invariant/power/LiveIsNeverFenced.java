package dev.holdfast.simulator.invariant.power;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.fence.CutPurpose;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.simulator.invariant.Invariant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** A heartbeat closes the order (F5), so that even a level that lies fences no node that is heard. */
public final class LiveIsNeverFenced extends Invariant {

    /** The open orders for nodes that have failed; a test and a cut by hand are for a node that is heard. */
    private final Map<String, FenceNode> orders = new HashMap<>();

    private final Set<String> heard = new HashSet<>();

    @Override
    public String sentence() {
        return "no incarnation is fenced by an agent's word after a heartbeat of it was read behind the order";
    }

    @Override
    public void decided(Decision decision, ClusterState before, ClusterState after, long inputNanos) {
        switch (decision.event()) {
            case FenceNode order -> {
                orders.put(order.node(), order.purpose() == CutPurpose.FAILURE ? order : null);
                heard.remove(order.node());
            }
            case NodeEvent.SuspicionCleared cleared -> heard.add(cleared.node());
            case NodeEvent.NodeJoined joined -> heard.add(joined.node());
            case NodeEvent.NodeFenced fenced
            when OffIsTrue.isByAgent(decision) && orders.get(fenced.node()) != null ->
                require(
                        !heard.contains(fenced.node()),
                        fenced.summary() + ", though it sent a heartbeat after that order");
            default -> {}
        }
    }
}
