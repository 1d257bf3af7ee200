package dev.holdfast.storage.promotion;

import dev.holdfast.core.safety.VolumeRule;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.volume.LiveOrigin;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Tells whether a guest's live volume was rolled back by another program, or put back from an older image. */
@NullMarked
public record LiveVolumeAge(VolumeDriver driver, String guest) {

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
