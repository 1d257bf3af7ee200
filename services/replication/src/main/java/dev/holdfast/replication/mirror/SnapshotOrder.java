package dev.holdfast.replication.mirror;

import dev.holdfast.core.mirror.Delivery;
import dev.holdfast.core.volume.Snapshot;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** A snapshot that a mirror or a live migration has asked for, on its way to one node. */
record SnapshotOrder(RunSnapshots snapshots, String node, CompletableFuture<Snapshot> taken, int failedBefore) {
    private static final int MOST_FAILED_TRANSFERS = 3;

    static SnapshotOrder next(RunSnapshots snapshots, String node) {
        return place(snapshots, node, false);
    }

    /** The last snapshot before a live migration. */
    static SnapshotOrder last(RunSnapshots snapshots, String node) {
        return place(snapshots, node, true);
    }

    /** Transfers that had failed before do not count: they do while a node reboots. */
    private static SnapshotOrder place(RunSnapshots snapshots, String node, boolean isLast) {
        return new SnapshotOrder(snapshots, node, snapshots.take(node, isLast), snapshots.failures(node));
    }

    Delivery delivery() {
        Future.State state = taken.state();
        Snapshot snapshot = state == Future.State.SUCCESS ? taken.resultNow() : null;
        if (snapshot != null && snapshot.equals(snapshots.arrived(node).orElse(null))) {
            return Delivery.ARRIVED;
        }
        if (state == Future.State.FAILED
                || snapshots.failures(node) >= failedBefore + MOST_FAILED_TRANSFERS
                || snapshot != null && snapshots.isDropped(node, snapshot)) {
            return Delivery.FAILED;
        }
        return snapshot == null ? Delivery.TAKING : Delivery.SENDING;
    }
}
