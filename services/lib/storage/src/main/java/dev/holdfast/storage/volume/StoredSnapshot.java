package dev.holdfast.storage.volume;

import dev.holdfast.core.volume.Snapshot;
import java.util.OptionalInt;

/**
 * A complete snapshot on this node.
 *
 * @param snapshot its identity, the same on every node that holds it
 * @param bytes about what a full copy would send (not what it takes on disk here); only the kind of storage knows how it counts
 * @param files number of regular files; empty if the storage does not count them
 * @param leftOut names the files of the volume that it lacks; null if it has all, or its release did not say
 */
public record StoredSnapshot(Snapshot snapshot, long bytes, OptionalInt files, String leftOut) implements Comparable<StoredSnapshot> {

    /** One that lacks nothing. */
    public StoredSnapshot(Snapshot snapshot, long bytes, OptionalInt files) {
        this(snapshot, bytes, files, null);
    }

    public String id() {
        return snapshot.id();
    }

    /** Oldest first: by epoch, then sequence. */
    @Override
    public int compareTo(StoredSnapshot other) {
        int byEpoch = Long.compare(snapshot.epoch(), other.snapshot.epoch());
        if (byEpoch != 0) {
            return byEpoch;
        }
        int bySequence = Long.compare(snapshot.sequence(), other.snapshot.sequence());
        return bySequence != 0 ? bySequence : id().compareTo(other.id());
    }
}
