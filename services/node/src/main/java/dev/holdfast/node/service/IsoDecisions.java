package dev.holdfast.node.service;

import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.recovery.action.IsoOrders;
import jakarta.inject.Singleton;

/** Hands orders about ISO images to the {@link IsoOrders} of the present incarnation. */
@Singleton
final class IsoDecisions {

    private volatile IsoOrders present;

    void handTo(IsoOrders orders) {
        present = orders;
    }

    void see(Decision decision) {
        IsoOrders orders = present;
        if (orders != null && decision.event() instanceof ClusterEvent.IsoOrdered order) {
            orders.hear(order);
        }
    }
}
