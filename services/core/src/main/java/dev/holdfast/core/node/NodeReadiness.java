package dev.holdfast.core.node;

import java.time.Duration;

/**
 * A node's last check of which guests it can start. What it lacks stands with each guest.
 *
 * @param incarnation the one that checked
 * @param at its witness clock at the check
 * @param memoryBytes what machines can have on the node in all, those that run there included
 */
public record NodeReadiness(Incarnation incarnation, Duration at, long memoryBytes) {}
