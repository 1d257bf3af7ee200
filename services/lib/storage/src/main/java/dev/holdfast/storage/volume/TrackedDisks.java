package dev.holdfast.storage.volume;

import dev.holdfast.core.volume.Snapshot;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Disks whose machine can note what it writes from any moment on. Such a moment has a mark, and ends with the machine. */
public interface TrackedDisks extends RunningDisks {

    /** The mark of the moment at which a snapshot was taken. */
    static String markOf(long epoch, long sequence) {
        return epoch + "-" + sequence;
    }

    /** The marks since which the machine knows what it wrote to that disk. */
    Set<String> marks(String file) throws IOException;

    /** Forgets all marks of that disk, and sets a new one. */
    String mark(String file) throws IOException;

    /** As {@link #open(Snapshot)}, but what was written to the named disks counts from these marks on. */
    Optional<Copying> open(Snapshot base, Map<String, String> since) throws IOException;

    @Override
    default Optional<Copying> open(Snapshot base) throws IOException {
        return open(base, Map.of());
    }
}
