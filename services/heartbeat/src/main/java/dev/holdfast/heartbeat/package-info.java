/**
 * Shows that this node is alive and holds its lease. In go the heartbeats of all nodes, as they stand on the log. Out
 * come this node's heartbeats, with what it has seen of the others, and lease renewals for the guard.
 */
package dev.holdfast.heartbeat;
