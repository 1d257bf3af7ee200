package dev.holdfast.guard.protocol;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.host.clock.ClockReading;
import java.util.Map;

/**
 * A node's incarnation as its services share it, from before its first beat to its end.
 *
 * @param incarnation which one
 * @param clockOrigin where the witness clock of its beats begins: a service that goes on from there reads the same one
 * @param orders by topic the offset from which on orders may name this incarnation
 */
public record PresentIncarnation(Incarnation incarnation, ClockReading clockOrigin, Map<String, Long> orders) {

    public PresentIncarnation {
        orders = Map.copyOf(orders);
    }
}
