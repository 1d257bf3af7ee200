package dev.holdfast.core.migration;

import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestState;

/**
 * What the target of a live migration knows.
 *
 * @param guest as this node has read it on the log, however old; null for not at all
 * @param source the run that has opened the channel
 * @param target the run that it asks for
 * @param isCut whether the channel has ended
 */
public record ArrivalFacts(
        GuestState guest, Runner source, Runner target, TaskResult task, Start start, boolean isCut) {
    /** How far the start of the target has got on this node. */
    public enum Start {
        NOT_ORDERED,
        ORDERED,
        AWAITS_MEMORY
    }
}
