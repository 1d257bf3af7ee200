/**
 * Carries out the backups and proofs that the log orders from this node. In go the guests' states, out come reports.
 *
 * <p>A backup is made in the node's process, with restic as its child. A proof holds the names of a whole volume, and the node's process
 * ends when its small heap is full: so each proof runs in a process of its own, {@link dev.holdfast.backup.work.ProofWorker}.
 */
package dev.holdfast.backup.work;
