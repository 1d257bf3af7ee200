package dev.holdfast.core.state;

import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.backup.BackupWait;
import dev.holdfast.core.backup.BackupsEdit;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.sorted.Sorted;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.function.Consumer;

/** How reading a record changes the soft state of a guest's backups. No event, no decision. */
public final class BackupObservation {

    private BackupObservation() {}

    /** The node of the open order still works on it. */
    public static ClusterState underWay(ClusterState state, String guest, BackupProgress progress) {
        return changed(state, guest, edit -> {
            edit.progress = progress;
            edit.heard = state.clock().now();
        });
    }

    /** That node got a replica whose data is so old. */
    public static ClusterState replicated(ClusterState state, String guest, String node, Duration age) {
        return changed(
                state,
                guest,
                edit -> edit.replicas =
                        Sorted.with(edit.replicas, node, state.clock().now().minus(age)));
    }

    /** @param needs the snapshot that this run took for the open request; null while it has taken none */
    public static ClusterState awaited(ClusterState state, String guest, Runner asked, Snapshot needs) {
        return changed(state, guest, edit -> edit.awaited = new BackupWait(edit.awaited.since(), asked, needs));
    }

    /** @param regular from when the interval counts although the backup that is ordered now is made; null for from this one */
    public static ClusterState countsFrom(ClusterState state, String guest, Duration regular) {
        return changed(state, guest, edit -> edit.regular = regular);
    }

    /** A proof is due from now on. */
    public static ClusterState proofDue(ClusterState state, String guest) {
        return changed(state, guest, edit -> edit.unprovenSince = state.clock().now());
    }

    private static ClusterState changed(ClusterState state, String name, Consumer<BackupsEdit> change) {
        GuestEdit edit = state.guests().get(name).edit();
        edit.backups = BackupsEdit.changed(edit.backups, state.clock().now(), change);
        return state.withGuest(edit.done());
    }
}
