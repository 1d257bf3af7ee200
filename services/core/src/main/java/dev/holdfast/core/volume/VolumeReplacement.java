package dev.holdfast.core.volume;

/**
 * The order to put a staged backup in the place of a guest's live volume, which becomes a branch.
 *
 * @param label names the staged data; the node takes no other
 * @param epoch the cluster's greatest when this was ordered; the order is void for a volume that was promoted later
 */
public record VolumeReplacement(String backup, String label, long epoch) {}
