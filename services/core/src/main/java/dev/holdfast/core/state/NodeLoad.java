package dev.holdfast.core.state;

import dev.holdfast.core.plan.Usage;

/**
 * The guests that may run on a node or are on their way to it.
 *
 * @param guests how many they are
 * @param machineBytes memory of the virtual machines among them
 */
public record NodeLoad(int guests, long machineBytes, Usage demand) {

    static final NodeLoad NONE = new NodeLoad(0, 0, Usage.NONE);
}
