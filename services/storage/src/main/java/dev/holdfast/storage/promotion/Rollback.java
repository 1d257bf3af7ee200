package dev.holdfast.storage.promotion;

import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.volume.LiveOrigin;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.util.Optional;

/** Makes a guest's live volume from an older snapshot, and keeps what it replaces as a branch. It can run again after a cut. */
public record Rollback(VolumeDriver driver, String guest) {

    private static final String BRANCH = "before-rollback";

    /**
     * The guest must not run.
     *
     * @param origin the start that carries the order, and the snapshot
     * @param orderedAt the cluster's greatest epoch when it was ordered
     */
    public void to(LiveOrigin origin, long orderedAt) throws IOException {
        MirrorStore mirror = new MirrorStore(driver, guest);
        Optional<LiveOrigin> since = driver.origin(guest)
                .filter(made -> made.epoch() > orderedAt && made.snapshot().equals(origin.snapshot()));
        // A mirror that was promoted from this snapshot also holds all that is to be undone.
        if (since.isPresent() && !mirror.addedWrites(since.get().epoch())) {
            return;
        }
        // Before live is touched: if the snapshot or the room is missing, nothing has changed.
        driver.prepare(guest, origin.snapshot());
        if (driver.hasLive(guest)) {
            driver.setAside(guest, BRANCH, driver.divergence(guest, ""));
        }
        mirror.forgetAddedWrites();
        driver.promote(guest, origin);
    }
}
