package dev.holdfast.core.backup;

import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.time.Instant;

/**
 * A finished backup at a target.
 *
 * @param id restic's id of its snapshot, 64 hex digits
 * @param node the node that made it
 * @param replica the state of the volume that it holds
 * @param dataAt wall time at which the volume had that state; for people
 * @param at wall time at which it was complete; for people
 * @param files regular files of the volume
 * @param bytes size of their data
 * @param added by how many bytes the repository grew
 * @param first whether it was the first in its repository, so that it added everything
 * @param engine as {@code restic 0.14.0}
 * @param remarks what restic wrote to its standard error, without secrets; empty if nothing
 * @param leftOut names the files of the volume that it lacks; null if it has all
 */
public record Backup(
        String id,
        String target,
        String node,
        Snapshot replica,
        Instant dataAt,
        Instant at,
        long files,
        long bytes,
        long added,
        boolean first,
        Duration took,
        String engine,
        String remarks,
        String leftOut) {

    /** One that lacks nothing. */
    public Backup(
            String id,
            String target,
            String node,
            Snapshot replica,
            Instant dataAt,
            Instant at,
            long files,
            long bytes,
            long added,
            boolean first,
            Duration took,
            String engine,
            String remarks) {
        this(id, target, node, replica, dataAt, at, files, bytes, added, first, took, engine, remarks, null);
    }

    /** Whether its snapshot lacked files. Then it takes the place of no complete backup. */
    public boolean isIncomplete() {
        return leftOut != null;
    }

    /** The first digits of an id, as restic shows them. */
    public static String shortId(String id) {
        return id.substring(0, Math.min(8, id.length()));
    }
}
