package dev.holdfast.storage.promotion;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.ReplicaFloor;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;

/**
 * Deletes a branch, at most once for each order. Names such as {@code before-rollback} are used again, and a restarted service reads
 * the orders of its incarnation again. An old order must not take the branch that has its name now.
 */
public record BranchDeletion(VolumeDriver driver, ReplicaFloors floors) {

    /**
     * @param order the order's offset on its topic
     * @throws IOException with the reason, if a branch of that name is still there
     */
    public void run(String volume, String branch, long order, Incarnation incarnation) throws IOException {
        ReplicaFloors begun = floors.ofBranchDeletions();
        boolean isReadAgain = begun.floor(volume)
                .filter(last -> last.incarnation().equals(incarnation) && last.epoch() >= order)
                .isPresent();
        if (!isReadAgain) {
            // First: after a cut it is better to keep a branch than to delete its successor.
            begun.replace(volume, new ReplicaFloor(order, ReplicaFloor.Purpose.SET_ASIDE, incarnation));
            driver.deleteAside(volume, branch);
        } else if (driver.asides(volume).stream().anyMatch(aside -> aside.name().equals(branch))) {
            throw new IOException("an earlier order named a branch " + branch + ", and this may be a later one."
                    + " To delete it, run 'replicas drop' again");
        }
    }
}
