package dev.holdfast.simulator.world.storage;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.simulator.world.Life;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** What one machine holds of one guest: perhaps a live volume, and snapshots taken here or received. */
public final class Volume {

    private static final int KEPT = 3;

    /** Ends the id of a snapshot that retention keeps. */
    static final String NAMED = "-named";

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
    /** The services that write them. */
    Life twinWriter;
    /** The links of the mirror process for the machine that runs on it. */
    final List<MirrorConnection> links = new ArrayList<>();
    /** The epoch of the last live migration that live took part in. */
    long migration;
    /** The last runs that had a relay, handed their machine over, loaded one, and got the word. These notes outlast the services. */
    long relayedUnder;
    public long handedOverUnder;
    long loadedUnder;
    long arrivedUnder;
    /** By epoch and generation. */
    final Map<String, MirrorLog> logs = new LinkedHashMap<>();
    /** Whether a write log was added to the snapshot that live was made from. */
    boolean hasReplayedLog;

    /** The last promotion that has made a live volume, whatever became of that. */
    long promotedUnder;

    private final List<Stored> snapshots = new ArrayList<>();
    private final List<Content> branches = new ArrayList<>();

    /** The live volume while it is moved away; null if it is not. */
    private Content away;

    private boolean isMissing;
    private String diskFault;
    private Stored rotten;

    Volume onDisk(String fault) {
        diskFault = fault;
        damage = isMissing ? "missing" : diskFault;
        return this;
    }

    /** False if there is no live volume that could. */
    public boolean vanish(boolean isDeleted) {
        if (live == null || away != null) {
            return false;
        }
        away = isDeleted ? null : live;
        live = null;
        isMissing = true;
        onDisk(diskFault);
        return true;
    }

    /** A first start makes its folder, so nothing is missing any more. */
    public void makeFolder() {
        isMissing = false;
        onDisk(diskFault);
    }

    /** Where another live volume has taken its place, it lies beside that. */
    public void reappear() {
        if (away != null && live == null) {
            live = away;
            isMissing = false;
            onDisk(diskFault);
        } else if (away != null) {
            branches.add(away);
        }
        away = null;
    }

    public void rot(boolean ofLogs) {
        if (ofLogs) {
            logs.values().forEach(MirrorLog::rot);
        } else {
            rotten = newest();
        }
    }

    public void heal() {
        rotten = null;
    }

    boolean isRotten(Stored snapshot) {
        return snapshot == rotten;
    }

    /** Moves the live volume out of the way, for another one. */
    void makeBranch() {
        Stream.of(live, away).filter(Objects::nonNull).forEach(branches::add);
        away = null;
        dropLive();
    }

    void dropLive() {
        live = null;
        origin = null;
        hasReplayedLog = false;
        isMissing = false;
        onDisk(diskFault);
    }

    /** Whether a promotion, a branch or perhaps the live volume gives all of that. */
    boolean holds(Content writes, boolean countsLive) {
        return Stream.of(
                        Stream.ofNullable(countsLive ? live : null),
                        Stream.ofNullable(away),
                        branches.stream(),
                        snapshots.stream().map(Stored::content),
                        logs.values().stream().map(MirrorLog::content))
                .flatMap(Function.identity())
                .anyMatch(copy -> copy.holds(writes));
    }

    Volume image() {
        Volume image = new Volume();
        image.live = live;
        image.origin = origin;
        image.promotedUnder = promotedUnder;
        image.snapshots.addAll(snapshots);
        return image;
    }

    void store(Stored stored) {
        if (find(stored.snapshot().id()) == null) {
            snapshots.add(stored);
        }
        snapshots.sort(Comparator.comparingLong((Stored s) -> s.snapshot().epoch())
                .thenComparingLong(s -> s.snapshot().sequence()));
        List<Stored> unnamed = snapshots.stream().filter(each -> !each.snapshot().id().endsWith(NAMED)).toList();
        snapshots.removeAll(unnamed.subList(0, Math.max(0, unnamed.size() - KEPT)));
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
