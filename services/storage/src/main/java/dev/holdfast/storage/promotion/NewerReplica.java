package dev.holdfast.storage.promotion;

import dev.holdfast.core.copy.CopyRule;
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
 * What a target holds of a guest may be newer than the volume with which its owner began: the owner's disk went back, or
 * this node was away when an older copy was promoted. The owner's snapshots would soon take its place. So it becomes a
 * branch first, which goes only by a person's word or the guest's own policy.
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
     * @param ancestor what the owner's volume goes back to; empty if it does not know, and then nothing is judged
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
        // Told from a real promotion by its epoch, which is always greater than that of the snapshot.
        LiveOrigin origin = new LiveOrigin(
                newest.snapshot().epoch(), newest.snapshot().ownerIncarnation(), newest.id());
        if (driver.hasLive(guest) && !driver.origin(guest).equals(Optional.of(origin))) {
            throw new IOException("its replica here is newer than what epoch " + epoch + " began with, and cannot be kept "
                    + "as a branch before the superseded volume is set aside");
        }
        driver.promote(guest, origin);
        return Optional.of(driver.setAside(
                guest, name, new Divergence(Optional.of(newest.snapshot().takenAt()), newest.bytes(), false)));
    }
}
