package dev.holdfast.replication.mirror;

import dev.holdfast.core.volume.Snapshot;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The snapshots of one run of a machine, as its mirror uses them. */
public interface RunSnapshots {
    /** Hears of each snapshot before it is taken, and drops it by failing. */
    interface Listener {
        void before(long sequence) throws IOException;
    }

    void listen(Listener listener);

    /**
     * Takes one as soon as none is under way. That node gets it even if replication is paused.
     *
     * @param isLast whether no other is taken after it until {@link #resume}
     */
    CompletableFuture<Snapshot> take(String node, boolean isLast);

    /** Also lets those of a live migration's target begin. */
    void resume();

    /** The newest one that the node has confirmed. */
    Optional<Snapshot> arrived(String node);

    /** Failed transfers to the node in a row. */
    int failures(String node);

    /** Whether that one will not reach the node: it is unusable there, replication was paused, or the node is no target. */
    boolean isDropped(String node, Snapshot snapshot);
}
