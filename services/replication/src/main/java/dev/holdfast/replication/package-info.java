/**
 * Takes snapshots of guests' volumes and copies them to other nodes. In go the replication policies of this node's
 * guests, and the snapshots that other nodes send. Out come replicas that can be promoted to live volumes, and reports
 * of them on the log.
 */
package dev.holdfast.replication;
