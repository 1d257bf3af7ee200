package dev.holdfast.core.node;

import dev.holdfast.core.guest.ByteSizeText;
import java.util.List;

/**
 * A pool or file system of a node that is short of room, or soon will be. Alerts store its words: never reword them.
 *
 * @param name of a ZFS pool, or the absolute path of a folder on the file system
 * @param sizeBytes what is used and what is available together
 * @param fullInDays rounded up; 0 if the trend gives no reason to warn
 * @param uses what takes the most room, the largest first; empty until that is measured
 */
public record FillingDisk(String name, long sizeBytes, long usedBytes, int fullInDays, List<RoomUse> uses) {

    public FillingDisk {
        uses = List.copyOf(uses);
    }

    public FillingDisk withUses(List<RoomUse> measured) {
        return new FillingDisk(name, sizeBytes, usedBytes, fullInDays, measured);
    }

    /** Rounded down. */
    public int usedPercent() {
        return sizeBytes == 0 ? 0 : (int) (100.0 * usedBytes / sizeBytes);
    }

    /** By the rule for a folder. */
    public boolean isFull() {
        return usedPercent() >= PoolHealth.FULL_AT && sizeBytes - usedBytes < PoolHealth.FOLDER_FULL_BELOW_BYTES;
    }

    /** For example {@code 62 % used, 38 GiB free, full in 5 days at this rate}. */
    public String use() {
        String room = usedPercent() + " % used, " + ByteSizeText.rounded(sizeBytes - usedBytes) + " free";
        return switch (fullInDays) {
            case 0 -> room;
            case 1 -> room + ", full within a day at this rate";
            default -> room + ", full in " + fullInDays + " days at this rate";
        };
    }

    /** Of a disk that holds no volumes. */
    public String says() {
        return "disk " + name + (isFull() ? " is full, which stops the node: " : " needs a look: ") + use();
    }
}
