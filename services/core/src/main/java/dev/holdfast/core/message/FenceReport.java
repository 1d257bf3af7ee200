package dev.holdfast.core.message;

import dev.holdfast.core.node.Incarnation;
import java.time.Duration;

/**
 * What a fence agent said, on {@code fence.reports} under the name of the node that was to be fenced. It proves nothing
 * unless it answers the open order (F4).
 *
 * @param node the node that was to be powered off
 * @param incarnation the incarnation that the command named
 * @param confirmedOff true only if the agent read the power state back as off
 * @param by the node whose recovery ran the agent
 * @param order number of the order that this answers; 0 for none
 * @param level the level that proved it; empty if none did
 * @param took from reading the order to this report
 */
public record FenceReport(
        String node, Incarnation incarnation, boolean confirmedOff, String by, String detail, long order, String level, Duration took)
        implements Message {

    /** One that answers no order. */
    public FenceReport(String node, Incarnation incarnation, boolean confirmedOff, String by, String detail) {
        this(node, incarnation, confirmedOff, by, detail, 0, "", Duration.ZERO);
    }

    @Override
    public String summary() {
        return "power of " + node + (confirmedOff ? " confirmed off by " : " not confirmed off by ") + by + ": " + detail;
    }
}
