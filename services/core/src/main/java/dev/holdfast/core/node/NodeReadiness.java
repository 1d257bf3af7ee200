package dev.holdfast.core.node;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A node's last check of which guests it can start. What it lacks stands with each guest.
 *
 * @param incarnation the one that checked
 * @param at its witness clock at the check
 * @param memoryBytes what machines can have on the node in all, those that run there included
 * @param processor null if it has no KVM, or has not said
 * @param restarts for each machine that runs there and cannot migrate live to any node, why not
 */
public record NodeReadiness(
        Incarnation incarnation, Duration at, long memoryBytes, Processor processor, Map<String, String> restarts) {

    public NodeReadiness {
        restarts = Collections.unmodifiableMap(new TreeMap<>(restarts));
    }

    /** One that says nothing of live migrations. */
    public NodeReadiness(Incarnation incarnation, Duration at, long memoryBytes) {
        this(incarnation, at, memoryBytes, null, Map.of());
    }

    /** The same findings at another time. */
    public NodeReadiness checkedAt(Duration time) {
        return new NodeReadiness(incarnation, time, memoryBytes, processor, restarts);
    }
}
