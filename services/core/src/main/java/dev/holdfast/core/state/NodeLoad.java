package dev.holdfast.core.state;

import dev.holdfast.core.plan.Usage;

/**
 * The guests that may run on a node or are on their way to it.
 *
 * @param guests how many they are
 * @param machines how many of them are virtual machines
 * @param machineBytes memory of those
 */
public record NodeLoad(int guests, int machines, long machineBytes, Usage demand) {

    static final NodeLoad NONE = new NodeLoad(0, 0, 0, Usage.NONE);

    public NodeLoad plus(GuestState guest) {
        return new NodeLoad(
                guests + 1,
                guest.machineBytes() > 0 ? machines + 1 : machines,
                machineBytes + guest.machineBytes(),
                demand.plus(guest.demand()));
    }

    NodeLoad minus(GuestState guest) {
        return new NodeLoad(
                guests - 1,
                guest.machineBytes() > 0 ? machines - 1 : machines,
                machineBytes - guest.machineBytes(),
                demand.minus(guest.demand()));
    }
}
