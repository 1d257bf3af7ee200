/**
 * Holds the rules of the cluster as pure functions, without I/O or a clock. In go the current state and one input, such
 * as a heartbeat, a report, a specification or a command. Out come the decisions, each with its reason, and the next
 * state.
 */
package dev.holdfast.core;
