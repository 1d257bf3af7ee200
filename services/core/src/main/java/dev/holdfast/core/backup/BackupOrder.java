package dev.holdfast.core.backup;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;

/**
 * A backup or a proof that one incarnation of one node is to carry out. A guest has at most one at a time.
 *
 * @param number the sequence of the decision that gave it
 * @param backup MAKE: id of the newest backup at that target, null if the log knows none. PROVE: the id to prove, or its first digits
 * @param replica MAKE: the node's replica, which it reads unless it has a newer one by then. PROVE: null
 * @param replicaAge MAKE: how old that replica's data was when this was decided. PROVE: null
 * @param thorough MAKE: read all files, also those that look unchanged. PROVE: take a backup older than the named one, if there is any
 * @param commandId the command that asked for it; null if it was due
 */
public record BackupOrder(
        long number,
        Kind kind,
        String node,
        Incarnation incarnation,
        String target,
        String backup,
        Snapshot replica,
        Duration replicaAge,
        boolean thorough,
        String commandId) {

    /** What is to be done. */
    public enum Kind {
        MAKE,
        PROVE
    }
}
