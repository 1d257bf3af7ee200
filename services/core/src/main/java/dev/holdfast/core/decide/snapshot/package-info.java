/**
 * Answers the commands that act on one guest where it is: named snapshots and rollbacks in {@code SnapshotRules}, and
 * the actions on a running guest in {@code ActionRules}. Restores and deletions are in {@code core.decide.storage}.
 */
package dev.holdfast.core.decide.snapshot;
