package dev.holdfast.simulator.invariant;

import dev.holdfast.core.node.Incarnation;
import java.util.HashMap;
import java.util.Map;

/** A false proof does harm only until the node reads of it: without heartbeats its guard ends its guests. */
public final class OwnFenceEndsLease extends Invariant {

    private final Map<String, Incarnation> fenced = new HashMap<>();

    @Override
    public String sentence() {
        return "an incarnation that has read its own fence sends no further heartbeat";
    }

    @Override
    public void readOwnFence(String node, Incarnation incarnation) {
        fenced.put(node, incarnation);
    }

    @Override
    public void lease(LeaseStep step) {
        if (step instanceof LeaseStep.Sent sent && sent.incarnation().equals(fenced.get(sent.node()))) {
            fail(sent.node() + "/" + sent.incarnation() + " sends a heartbeat after it read that it is fenced");
        }
    }
}
