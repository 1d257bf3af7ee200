/**
 * Says where a guest may run, and which node is the best. {@code Candidates} asks each rule in turn: the affinity of
 * guests, memory, links, storage and the readiness of the node. The packages that start, mirror and move guests all
 * build on this one, and record an order to start through {@code StartOrders} and a wait through {@code Waits}.
 */
package dev.holdfast.core.decide.placement;
