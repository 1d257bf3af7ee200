package dev.holdfast.storage.zfs;

import dev.holdfast.storage.zfs.command.Zfs;
import java.io.IOException;
import java.util.List;

/** Tells a live dataset that only lacks its key from a damaged one. */
public final class LockedVolume {

    private LockedVolume() {}

    /** @param root the node's dataset */
    public static boolean isLocked(Zfs zfs, String root, String guest) throws IOException {
        String live = root + "/" + guest + "/" + GuestDatasets.LIVE;
        // A ZFS without encryption does not know the property.
        return zfs.tryRun(
                        List.of("zfs", "get", "-H", "-r", "-o", "value", "keystatus", live),
                        "invalid property",
                        "does not exist")
                .filter(lines -> lines.contains("unavailable"))
                .isPresent();
    }
}
