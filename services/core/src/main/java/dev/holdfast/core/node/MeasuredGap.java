package dev.holdfast.core.node;

import java.time.Duration;

/**
 * How long the log of this cluster stood still when it lost the node with every role.
 *
 * @param losses how many such losses were rehearsed
 * @param longest the longest gap that was seen
 */
public record MeasuredGap(int losses, Duration longest) {
}
