package dev.holdfast.audit.why;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.NodeEvent;
import java.util.ArrayList;
import java.util.List;

/** The decisions that belong to one cut of a node's power. */
final class CutChain {

    private static final long NO_ORDER = -1;

    private CutChain() {}

    /** The orders to cut that incarnation since it was last heard, and what became of each before it was fenced. */
    static List<Decision> before(Decision fence, NodeEvent.NodeFenced fenced, List<Decision> all) {
        List<Decision> chain = new ArrayList<>();
        for (Decision decision : all) {
            if (decision.sequence() < fence.sequence()
                    && decision.event() instanceof NodeEvent event
                    && event.node().equals(fenced.node())) {
                if (event instanceof NodeEvent.NodeJoined || event instanceof NodeEvent.SuspicionCleared) {
                    chain.clear();
                } else if (orderOf(event) != NO_ORDER) {
                    chain.add(decision);
                }
            }
        }
        return chain;
    }

    /** An order with its answer; the decision alone if it is about no order. */
    static List<Decision> around(Decision decision, FenceEvent event, List<Decision> all) {
        long order = orderOf(event);
        return order == NO_ORDER
                ? List.of(decision)
                : all.stream().filter(each -> orderOf(each.event()) == order).toList();
    }

    private static long orderOf(Event event) {
        return switch (event) {
            case FenceEvent.PowerOrder order -> order.order();
            case FenceEvent.FencingWithdrawn withdrawn -> withdrawn.order();
            case FenceEvent.PowerReadOff off -> off.order();
            case FenceEvent.PowerRestored restored -> restored.order();
            default -> NO_ORDER;
        };
    }
}
