package dev.holdfast.simulator.world.storage;

import dev.holdfast.core.message.Snapshot;
import dev.holdfast.core.node.Incarnation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** What one machine holds of one guest: perhaps a live volume, and snapshots taken here or received. */
public final class Volume {

    private static final int KEPT = 3;

    /** A complete snapshot. */
    record Stored(Snapshot snapshot, Content content) {}

    /** Which promotion made live. */
    record Origin(long epoch, Incarnation incarnation, String snapshot) {}

    public Content live;
    Origin origin;
    /** Takes each write of the machine that runs on it, and acknowledges it; null if a write counts at once. */
    public Consumer<Content> relay;
    /** Why its node can neither read nor write the live volume; null if it can. */
    public String damage;

    /** Whether its machine stands still for a live migration. */
    public boolean isPaused;
    /** The epoch whose writes on another node go to live too; 0 for none. */
    public long twinOf;
    /** The epoch of the last live migration that live took part in. */
    long migration;
    /** By epoch and generation. */
    final Map<String, MirrorLog> logs = new LinkedHashMap<>();
    private final List<Stored> snapshots = new ArrayList<>();

    Volume image() {
        Volume image = new Volume();
        image.live = live;
        image.origin = origin;
        image.snapshots.addAll(snapshots);
        return image;
    }

    void store(Stored stored) {
        if (find(stored.snapshot().id()) == null) {
            snapshots.add(stored);
        }
        snapshots.sort(Comparator.comparingLong((Stored s) -> s.snapshot().epoch())
                .thenComparingLong(s -> s.snapshot().sequence()));
        while (snapshots.size() > KEPT) {
            snapshots.removeFirst();
        }
    }

    public Stored newest() {
        return snapshots.isEmpty() ? null : snapshots.getLast();
    }

    Stored find(String id) {
        for (Stored stored : snapshots) {
            if (stored.snapshot().id().equals(id)) {
                return stored;
            }
        }
        return null;
    }
}
