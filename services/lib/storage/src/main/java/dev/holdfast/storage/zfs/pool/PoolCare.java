package dev.holdfast.storage.zfs.pool;

import dev.holdfast.storage.zfs.command.Zfs;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/**
 * What keeps a pool's data when a disk fails or rots.
 *
 * @param scrubbedAt when its last scrub ended; null if ZFS names none
 */
public record PoolCare(String pool, boolean isRedundant, Instant scrubbedAt) {

    /** Of the pool of that dataset; empty if ZFS does not say. */
    public static Optional<PoolCare> of(Zfs zfs, String dataset) {
        String pool = dataset.split("/", 2)[0];
        try {
            PoolReport report = PoolReport.parse(zfs.run(List.of("zpool", "status", pool)), ZoneId.systemDefault());
            return Optional.of(new PoolCare(pool, report.isRedundant(), report.scrubbedAfter(null)));
        } catch (IOException | IllegalArgumentException reportedByPoolStatus) {
            return Optional.empty();
        }
    }
}
