/**
 * Switches the power of other nodes with fence agents. In go the orders of the log, heartbeats, and the fencing
 * file. Out come calls of the agents, and reports on the log.
 */
package dev.holdfast.fencing;
