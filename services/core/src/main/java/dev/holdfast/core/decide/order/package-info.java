/**
 * Says when a guest may start or must stop, whatever its node. {@code GuestOrdering} knows which guests wait for
 * which. {@code GuestHolds} knows what keeps a guest stopped although it is meant to run.
 */
package dev.holdfast.core.decide.order;
