package dev.holdfast.replication.datapath;

import dev.holdfast.core.volume.Snapshot;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the relay of one run does at this moment. */
public record RelayStatus(Map<String, DiskRelay.Export> exports, List<Link> links) implements Serializable {
    /** How long the other node may take to confirm one change. */
    public static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(3);

    /**
     * One generation of a mirror.
     *
     * @param failure null while it works
     * @param longestWait of the changes that are not confirmed
     * @param holdsFlushes whether flushes wait because the firmware's files cannot be read
     */
    public record Link(
            LinkOrder.Target target,
            @Nullable String failure,
            Duration longestWait,
            boolean isLeaving,
            boolean holdsFlushes,
            Cuts cuts)
            implements Serializable {
        public boolean isOverdue() {
            return longestWait.compareTo(CONFIRM_TIMEOUT) > 0;
        }
    }

    /** By the sequences of their snapshots. */
    public record Cuts(long firstConfirmed, long last, long bytesSinceLast) implements Serializable {
        static final Cuts NONE = new Cuts(Long.MAX_VALUE, 0, 0);

        /** Rule M3: whether the other node has all that was written since before that snapshot. */
        public boolean complete(Snapshot snapshot) {
            return snapshot.sequence() >= firstConfirmed;
        }

        /** What a failover would replay; 0 while a newer snapshot than that one is on its way. */
        public long bytesAfter(Snapshot snapshot) {
            return snapshot.sequence() == last ? bytesSinceLast : 0;
        }
    }

    public Optional<Link> link(long generation) {
        return links.stream()
                .filter(link -> link.target().generation() == generation)
                .findFirst();
    }

    /** Whether writes wait for a release, or for longer than a mirror may take. */
    public boolean holdsWrites() {
        return links.stream().anyMatch(link -> link.failure() != null || link.isOverdue());
    }
}
