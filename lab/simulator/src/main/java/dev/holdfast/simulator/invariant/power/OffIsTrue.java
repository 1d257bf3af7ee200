package dev.holdfast.simulator.invariant.power;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.simulator.invariant.Invariant;
import dev.holdfast.simulator.invariant.PowerStep;
import java.util.HashMap;
import java.util.Map;

/** An agent's word that fences a node is true (F4 to F10). */
public final class OffIsTrue extends Invariant {

    private final Map<String, Long> firstSent = new HashMap<>();
    private final Map<String, Long> lastLost = new HashMap<>();

    @Override
    public String sentence() {
        return "a machine that an agent's word fences has lost its power since that incarnation began";
    }

    /** Whether the decision is a fence that a report led to. */
    static boolean isByAgent(Decision decision) {
        return decision.event() instanceof NodeEvent.NodeFenced
                && decision.cause().rule() == Rule.POWER_OFF
                && !decision.cause().input().topic().equals("operator.commands");
    }

    @Override
    public void appended(Heartbeat beat, long offset, long sentNanos, long nowNanos) {
        firstSent.putIfAbsent(beat.node() + "/" + beat.incarnation(), sentNanos);
    }

    @Override
    public void power(PowerStep step) {
        if (step instanceof PowerStep.Lost lost) {
            lastLost.put(lost.node(), lost.at());
        }
    }

    @Override
    public void decided(Decision decision, ClusterState before, ClusterState after, long inputNanos) {
        if (isByAgent(decision) && decision.event() instanceof NodeEvent.NodeFenced fenced) {
            long begun = firstSent.get(fenced.node() + "/" + fenced.incarnation());
            require(
                    lastLost.getOrDefault(fenced.node(), -1L) >= begun,
                    fenced.summary() + ", but it has had power ever since it began");
        }
    }
}
