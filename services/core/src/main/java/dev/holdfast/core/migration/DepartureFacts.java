package dev.holdfast.core.migration;

import dev.holdfast.core.mirror.Delivery;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.GuestState;

/**
 * What the source of a live migration knows.
 *
 * @param guest as this node has read it on the log, however old; null for not at all
 * @param givenUp why its mirror or its node has given the migration up; null if neither has
 * @param generation of the mirror that takes writes on the target; 0 for none
 * @param sentBytes of the machine's memory, when that was last measured
 */
public record DepartureFacts(
        GuestState guest,
        Runner target,
        TaskResult task,
        String givenUp,
        long generation,
        Delivery lastSnapshot,
        long memoryBytes,
        long sentBytes) {}
