package dev.holdfast.simulator.invariant;

import dev.holdfast.core.message.Input;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Liveness;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A false proof does harm only until the node reads of it: without heartbeats its guard ends its guests. */
public final class OwnFenceEndsLease extends Invariant {

    private final Map<String, Incarnation> fenced = new HashMap<>();
    private ClusterState committed = ClusterState.EMPTY;

    @Override
    public String sentence() {
        return "an incarnation that has read its own fence sends no further heartbeat";
    }

    @Override
    public void readOwnFence(String node, Incarnation incarnation) {
        fenced.put(node, incarnation);
    }

    @Override
    public void committed(List<Input> inputs, ClusterState state, Collection<Run> running) {
        committed = state;
    }

    /** A process that resumes the incarnation knows only the fences that the state has. */
    @Override
    public void guard(GuardStep step) {
        if (step instanceof GuardStep.ServicesEnded ended && committed.node(ended.node()).liveness() != Liveness.FENCED) {
            fenced.remove(ended.node());
        }
    }

    @Override
    public void lease(LeaseStep step) {
        if (step instanceof LeaseStep.Sent sent && sent.incarnation().equals(fenced.get(sent.node()))) {
            fail(sent.node() + "/" + sent.incarnation() + " sends a heartbeat after it read that it is fenced");
        }
    }
}
