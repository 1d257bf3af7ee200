/** Asks for a replication now, and follows it to each target. */
package dev.holdfast.operations.replica;
