package dev.holdfast.storage.volume;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * @param guest whose volume
 * @param epoch the epoch under which the guest runs (or ran last)
 * @param sequence greater than that of every earlier snapshot of the epoch
 * @param owner this node
 * @param ownerIncarnation the incarnation of this node
 * @param witnessClock read just before the pause: the snapshot holds everything written before that reading
 * @param pause makes the guest stand still; {@link Pause#NOT_RUNNING} if it does not run
 * @param maxPause longer than this the guest never stands still; the snapshot is dropped instead. More than 0
 * @param disks of a virtual machine that can copy them while it runs; null for any other guest
 */
public record SnapshotRequest(
        String guest,
        long epoch,
        long sequence,
        String owner,
        Incarnation ownerIncarnation,
        Supplier<Duration> witnessClock,
        Pause pause,
        Duration maxPause,
        RunningDisks disks,
        Reading reading) {

    /** Hears how far the reading of a machine's disks is. The total is an estimate. */
    public interface Reading {
        void reached(long bytes, long total);
    }

    public SnapshotRequest(
            String guest,
            long epoch,
            long sequence,
            String owner,
            Incarnation ownerIncarnation,
            Supplier<Duration> witnessClock,
            Pause pause,
            Duration maxPause,
            RunningDisks disks) {
        this(guest, epoch, sequence, owner, ownerIncarnation, witnessClock, pause, maxPause, disks, (_, _) -> { });
    }

    /** Of a guest that is no running virtual machine. */
    public SnapshotRequest(
            String guest,
            long epoch,
            long sequence,
            String owner,
            Incarnation ownerIncarnation,
            Supplier<Duration> witnessClock,
            Pause pause,
            Duration maxPause) {
        this(guest, epoch, sequence, owner, ownerIncarnation, witnessClock, pause, maxPause, null);
    }

    public SnapshotRequest {
        VolumeName.require("guest", guest);
        VolumeName.require("owner", owner);
        if (epoch < 0 || sequence < 1) {
            throw new IllegalArgumentException(
                    "epoch " + epoch + ", sequence " + sequence + ": epochs start at 0, sequences at 1");
        }
        if (!maxPause.isPositive()) {
            throw new IllegalArgumentException("maxPause " + maxPause.toMillis() + " ms: must be more than 0");
        }
    }

    /** Whether it comes after that snapshot, by epoch and sequence. */
    public boolean isNewerThan(Snapshot newest) {
        return epoch > newest.epoch() || epoch == newest.epoch() && sequence > newest.sequence();
    }
}
