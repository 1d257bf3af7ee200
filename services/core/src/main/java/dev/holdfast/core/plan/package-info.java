/**
 * Planned work as values: disarming, the stop of the cluster, a rolling reboot, balancing, the move of a guest, and
 * what hosts report for these. {@code core.state.Plans} holds the work that is under way in the cluster.
 */
package dev.holdfast.core.plan;
