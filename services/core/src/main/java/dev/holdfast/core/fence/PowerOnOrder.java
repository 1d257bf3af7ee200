package dev.holdfast.core.fence;

import dev.holdfast.core.node.Incarnation;
import java.time.Duration;

/**
 * An order to switch a node on (F11).
 *
 * @param number sequence of the decision that gave it
 * @param by the node that runs the agents
 * @param byIncarnation the incarnation of that node
 * @param orderedAt log time at which it was given
 * @param open true until it has failed
 */
public record PowerOnOrder(long number, String by, Incarnation byIncarnation, Duration orderedAt, boolean open) {}
