/**
 * Runs the decision maker on this node, and restarts it when it is stuck, by a clock that decides nothing about the
 * cluster. In go heartbeats, reports, specifications, commands and settings from the log. Out come decisions, orders,
 * the cluster's state and the journal, written in transactions.
 */
package dev.holdfast.quorum;
