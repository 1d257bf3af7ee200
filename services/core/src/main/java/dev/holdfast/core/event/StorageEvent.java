package dev.holdfast.core.event;

import dev.holdfast.core.volume.NamedSnapshot;
import dev.holdfast.core.volume.VolumeReplacement;
import java.util.List;

/** A decision about the name or the data of a guest. */
public sealed interface StorageEvent extends GuestEvent {

    /** It gets that name as soon as nothing can run it. */
    record GuestRenaming(String guest, String to) implements StorageEvent {
        @Override
        public String summary() {
            return guest + " is being renamed to " + to;
        }
    }

    /** It has that name from now on. No data moves. */
    record GuestRenamed(String guest, String from, String storedAs) implements StorageEvent {
        @Override
        public String summary() {
            return from + " is renamed to " + guest;
        }
    }

    /** Its volume is to be replaced by a backup at its next start. An earlier such order is void. */
    record ReplacementOrdered(String guest, String node, String who, VolumeReplacement replacement)
            implements StorageEvent {
        @Override
        public String summary() {
            return guest + ": " + who + " has its volume on " + node + " replaced by backup " + replacement.backup();
        }
    }

    /** These nodes are to delete its data, once it is forgotten. */
    record DeletionBegun(String guest, String storedAs, List<String> nodes) implements StorageEvent {

        public DeletionBegun {
            nodes = List.copyOf(nodes);
        }

        @Override
        public String summary() {
            return guest + ": its data is to be deleted on " + String.join(", ", nodes);
        }
    }

    /** A node has deleted what it had of it, or names the failure and tries again. */
    record DeletionAnswered(String guest, String storedAs, String node, boolean found, String failure)
            implements StorageEvent {
        @Override
        public String summary() {
            if (failure != null) {
                return guest + ": data on " + node + " not deleted: " + failure;
            }
            return guest + (found ? ": data deleted on " : ": no data to delete on ") + node;
        }
    }

    /** A named snapshot was asked for, or has been taken. */
    record SnapshotNamed(String guest, NamedSnapshot snapshot) implements StorageEvent {
        @Override
        public String summary() {
            return snapshot.isTaken()
                    ? guest + ": snapshot " + snapshot.name() + " is taken"
                    : guest + ": " + snapshot.who() + " asks for snapshot " + snapshot.name();
        }
    }

    /** A named snapshot is no longer kept. */
    record SnapshotReleased(String guest, String name, String reason) implements StorageEvent {
        @Override
        public String summary() {
            return guest + ": snapshot " + name + " " + reason;
        }
    }

    /** It is to start from a named snapshot next time; without an order, it no longer is. */
    record RollbackOrdered(String guest, String who, VolumeReplacement replacement) implements StorageEvent {
        @Override
        public String summary() {
            return guest + ": " + who
                    + (replacement == null
                            ? " cancels its rollback"
                            : " rolls it back to snapshot " + replacement.backup());
        }
    }
}
