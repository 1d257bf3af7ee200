package dev.holdfast.storage.promotion;

import dev.holdfast.core.safety.VolumeRule;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Outage;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.volume.LiveOrigin;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Tells whether a guest's live volume was rolled back by another program, or put back from an older image. */
@NullMarked
public record LiveVolumeAge(VolumeDriver driver, String guest) {

    /**
     * The newest replica on another node whose data the live volume on this node must have. A previous copy never had the data of the
     * run that followed it elsewhere, also once it is reinstated.
     */
    public static Optional<Snapshot> newestCopy(GuestState guest, String node) {
        boolean isPrevious =
                guest.previousCopy().filter(copy -> copy.isVolumeOn(node)).isPresent() || isReinstated(guest.outage());
        return guest.replicas().entrySet().stream()
                .filter(replica -> !replica.getKey().equals(node))
                .map(Map.Entry::getValue)
                .filter(copy -> !isPrevious || copy.owner().equals(node))
                .max(Snapshot.NEWEST_LAST);
    }

    /** Every other promotion names a snapshot. */
    private static boolean isReinstated(@Nullable Outage outage) {
        return outage != null && outage.promoted() != null && outage.snapshot() == null;
    }

    /** Whether that copy on another node has data that the volume must have had, and lacks. */
    public boolean isOlderThan(Snapshot copy) throws IOException {
        long promotedUnder = driver.origin(guest).map(LiveOrigin::epoch).orElse(0L);
        // The source of a live migration got what its target wrote.
        boolean isOfMigration =
                new MirrorStore(driver, guest).lastMigration() == copy.epoch() && promotedUnder < copy.epoch();
        if (isOfMigration || driver.wasRestoredAfter(guest, copy.epoch()) || driver.hasUnreadable(guest, copy.id())) {
            return false;
        }
        List<StoredSnapshot> own = driver.snapshots(guest);
        return !own.isEmpty() && VolumeRule.wentBack(own.getLast().snapshot(), promotedUnder, copy);
    }
}
