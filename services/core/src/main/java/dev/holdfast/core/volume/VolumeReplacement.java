package dev.holdfast.core.volume;

/**
 * The order to put a staged backup in the place of a guest's live volume, which becomes a branch.
 *
 * @param label names the staged data; the node takes no other
 * @param epoch the cluster's greatest when this was ordered; the order is void for a volume that was promoted later
 * @param snapshot for a rollback: id of the snapshot, whose name is then in {@code backup}; null for a restore
 */
public record VolumeReplacement(String backup, String label, long epoch, String snapshot) {

    /** That of a restore. */
    public VolumeReplacement(String backup, String label, long epoch) {
        this(backup, label, epoch, null);
    }
}
