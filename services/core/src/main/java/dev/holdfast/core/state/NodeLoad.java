package dev.holdfast.core.state;

/**
 * The guests that may run on a node or are on their way to it.
 *
 * @param guests how many they are
 * @param machineBytes memory of the virtual machines among them
 */
public record NodeLoad(int guests, long machineBytes) {

    static final NodeLoad NONE = new NodeLoad(0, 0);
}
