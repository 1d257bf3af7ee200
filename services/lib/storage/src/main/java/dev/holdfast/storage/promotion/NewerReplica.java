package dev.holdfast.storage.promotion;

import dev.holdfast.core.safety.CopyRule;
import dev.holdfast.core.volume.Ancestor;
import dev.holdfast.core.volume.FoundBranch;
import dev.holdfast.storage.volume.Aside;
import dev.holdfast.storage.volume.Divergence;
import dev.holdfast.storage.volume.LiveOrigin;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What a target holds of a guest may be newer than the volume with which its owner began: the owner's disk went back,
 * this node was away when an older copy was promoted, or the guest was removed and then restored. The owner's snapshots would
 * soon take its place. So it becomes a branch first, which goes only by a person's word or the guest's own policy.
 */
public final class NewerReplica {

    private final VolumeDriver driver;
    /** By guest the newest epoch of an owner that was looked at: what comes under it is newer. */
    private final Map<String, Long> judged = new ConcurrentHashMap<>();
    /** By guest: to keep a large replica takes longer than its sender waits, who tries again meanwhile. */
    private final Map<String, Object> locks = new ConcurrentHashMap<>();

    public NewerReplica(VolumeDriver driver) {
        this.driver = driver;
    }

    /**
     * Keeps it, once for each epoch of an owner. Can be run again after a cut at any step.
     *
     * @param theirs ids of snapshots that the owner has
     * @param ancestor what the owner's volume goes back to; empty if its release does not say, and then nothing is judged
     * @return what was kept now; empty if nothing is newer here, or it was kept before
     * @throws IOException if it cannot be kept: then nothing may take its place
     */
    public Optional<Aside> keep(String guest, long epoch, Collection<String> theirs, Optional<Ancestor> ancestor)
            throws IOException {
        synchronized (locks.computeIfAbsent(guest, name -> new Object())) {
            if (judged.getOrDefault(guest, 0L) >= epoch) {
                return Optional.empty();
            }
            Optional<Aside> kept = keepUnlessTheirs(guest, epoch, theirs, ancestor);
            judged.merge(guest, epoch, Math::max);
            return kept;
        }
    }

    private Optional<Aside> keepUnlessTheirs(
            String guest, long epoch, Collection<String> theirs, Optional<Ancestor> ancestor) throws IOException {
        List<StoredSnapshot> replicas = driver.replicas(guest);
        if (replicas.isEmpty() || CopyRule.mayReplace(replicas.getLast().snapshot(), epoch, theirs, ancestor)) {
            return Optional.empty();
        }
        String name = FoundBranch.newerThan(epoch);
        if (driver.asides(guest).stream().anyMatch(aside -> aside.name().equals(name))) {
            return Optional.empty();
        }
        StoredSnapshot newest = replicas.getLast();
        if (driver.hasLive(guest) && !isHalfKept(guest, newest)) {
            if (ancestor.equals(Optional.of(Ancestor.NONE)) && hasGoneOnFrom(guest, newest)) {
                // The volume of a removed guest. Nothing deletes it: a promotion here sets it aside.
                return Optional.empty();
            }
            throw new IOException("its replica here is newer than what epoch " + epoch + " began with, and cannot be kept "
                    + "as a branch before the superseded volume is set aside. If that volume is of a removed guest, move "
                    + driver.livePath(guest) + " away");
        }
        return Optional.of(branch(guest, newest, name));
    }

    /**
     * Before restored or imported data becomes the live volume here: keeps the newest snapshot as a branch, unless there is a live
     * volume with files. Can be run again after a cut at any step.
     */
    public void keepBeforeRestore(String guest) throws IOException {
        StoredSnapshot newest = driver.newest(guest).filter(found -> found.files().orElse(1) > 0).orElse(null);
        if (newest == null || isKept(guest, newest)) {
            return;
        }
        // An empty dataset may hold block devices, but an empty folder holds nothing.
        if (!driver.hasLive(guest) || isHalfKept(guest, newest) || !driver.isAtomic() && driver.livePath(guest).toFile().delete()) {
            branch(guest, newest, FoundBranch.ofRestore());
        }
    }

    private boolean isKept(String guest, StoredSnapshot snapshot) throws IOException {
        return driver.asides(guest).stream()
                .anyMatch(aside -> FoundBranch.isOfRestore(aside.name()) && aside.since().equals(Optional.of(snapshot.snapshot().takenAt())));
    }

    /** Whether the live volume here holds all that the replica does. */
    private boolean hasGoneOnFrom(String guest, StoredSnapshot replica) throws IOException {
        return driver.origin(guest).filter(origin -> origin.snapshot().equals(replica.id())).isPresent()
                || driver.snapshots(guest).stream().anyMatch(own -> own.snapshot().isAtLeast(replica.snapshot()));
    }

    private boolean isHalfKept(String guest, StoredSnapshot snapshot) throws IOException {
        return driver.origin(guest).equals(Optional.of(originOf(snapshot)));
    }

    private Aside branch(String guest, StoredSnapshot snapshot, String name) throws IOException {
        driver.promote(guest, originOf(snapshot));
        return driver.setAside(guest, name, new Divergence(Optional.of(snapshot.snapshot().takenAt()), snapshot.bytes(), false));
    }

    /** Told from a real promotion by its epoch, which is always greater than that of the snapshot. */
    private static LiveOrigin originOf(StoredSnapshot snapshot) {
        return new LiveOrigin(snapshot.snapshot().epoch(), snapshot.snapshot().ownerIncarnation(), snapshot.id());
    }
}
