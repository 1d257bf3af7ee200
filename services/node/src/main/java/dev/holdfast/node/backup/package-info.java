/**
 * Carries out the backups and proofs that the log orders from this node. In go the guests' states, out come reports.
 *
 * <p>Each order runs in a process of its own, {@link dev.holdfast.node.backup.WorkerMain}. The node's process ends when its small heap
 * is full, and it resolves no names but those of nodes. It only holds the replica and watches the worker.
 */
package dev.holdfast.node.backup;
