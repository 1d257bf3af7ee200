/** Decides what becomes of a guest's stored data: deletions, restores, branches, old volumes and pauses of replication. */
package dev.holdfast.core.decide.storage;
