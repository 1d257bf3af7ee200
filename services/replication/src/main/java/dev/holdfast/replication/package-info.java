/**
 * Keeps the volumes of guests, in directories or on ZFS, and copies their snapshots to other nodes. In go the
 * replication policies of this node's guests, and the snapshots that other nodes send. Out come snapshots, replicas
 * that can be promoted to live volumes, and reports of them on the log.
 */
package dev.holdfast.replication;
