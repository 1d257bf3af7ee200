package dev.holdfast.core.message;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Processor;
import dev.holdfast.core.sorted.Sorted;
import java.time.Duration;
import java.util.Map;

/**
 * Which guests a node could not start now, on {@code guest.reports} under the node's name.
 *
 * @param at the node's witness clock at the check
 * @param memoryBytes what machines can have on the node in all, those that run there included
 * @param lacks for each such guest what the node lacks apart from memory, as the end of a sentence that begins with the node
 * @param processor and the restarts: see {@code NodeReadiness}
 */
public record ReadinessReport(
        String node,
        Incarnation incarnation,
        Duration at,
        long memoryBytes,
        Map<String, String> lacks,
        Processor processor,
        Map<String, String> restarts)
        implements Message {

    public ReadinessReport {
        lacks = Sorted.map(lacks);
        restarts = Sorted.map(restarts);
    }

    /** One that says nothing of live migrations. */
    public ReadinessReport(
            String node, Incarnation incarnation, Duration at, long memoryBytes, Map<String, String> lacks) {
        this(node, incarnation, at, memoryBytes, lacks, null, Map.of());
    }

    @Override
    public String summary() {
        return lacks.isEmpty() ? node + " lacks nothing for its guests" : node + " cannot start " + lacks.keySet();
    }
}
