package dev.holdfast.core.fence;

import dev.holdfast.core.node.Incarnation;
import java.time.Duration;
import java.util.List;

/**
 * An order to cut the power of a node (F2).
 *
 * @param number sequence of the decision that gave it
 * @param purpose why it was given
 * @param incarnation the incarnation that is to lose its power
 * @param by the node that runs the agents
 * @param byIncarnation the incarnation of that node
 * @param levels names of the levels to use
 * @param orderedAt log time at which it was given
 * @param lastOffset offset of the newest heartbeat of the victim at that time
 */
public record CutOrder(
        long number,
        CutPurpose purpose,
        Incarnation incarnation,
        String by,
        Incarnation byIncarnation,
        List<String> levels,
        Duration orderedAt,
        long lastOffset) {

    public CutOrder {
        levels = List.copyOf(levels);
    }
}
