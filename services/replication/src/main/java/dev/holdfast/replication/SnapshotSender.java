package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.replication.transfer.Progress;
import java.io.IOException;
import java.util.function.Consumer;

/** Brings another node up to a snapshot of this one. */
public interface SnapshotSender {

    /** How it went. */
    sealed interface Sent {

        /** The target holds the snapshot, durably; it reports so itself. */
        record Arrived(long bytes) implements Sent {}

        /** The target holds the snapshot, durably, and no guest could run on it there. */
        record Unusable(String reason) implements Sent {}

        /** The target does not hold it; whatever it held complete before, it still holds. */
        record Failed(String reason) implements Sent {}
    }

    /** A guest is started here: to be called before the first snapshot of that run. */
    default void begins(StartGuest start) throws IOException {}

    /** One for a guest with that storage name. */
    default SnapshotSender from(String volume) {
        return this;
    }

    /** The same for one run, which may also send snapshots of earlier epochs. */
    default SnapshotSender from(String volume, long epoch) {
        return from(volume);
    }

    /**
     * Returns when the target has answered or cannot be reached; never throws for what the network does.
     *
     * @param progress told after each piece, so keep it cheap
     */
    Sent send(String guest, Snapshot snapshot, String target, Consumer<Progress> progress);
}
