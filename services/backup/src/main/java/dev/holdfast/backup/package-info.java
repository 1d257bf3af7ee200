/**
 * Backs guests up with restic, restores them, and proves that a restored copy answers. In go replicas, guests' specifications and the
 * files that name targets. Out come backups, restored folders and the receipts of proofs.
 */
package dev.holdfast.backup;
