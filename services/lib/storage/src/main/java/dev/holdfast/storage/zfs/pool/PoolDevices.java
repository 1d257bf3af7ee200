package dev.holdfast.storage.zfs.pool;

import dev.holdfast.storage.zfs.command.Zfs;
import dev.holdfast.storage.zfs.command.ZfsFailed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** Asks ZFS which disks and files a pool uses. For one thread. */
public final class PoolDevices {

    private static final Path DEVICES = Path.of("/dev");

    private final Zfs zfs;
    private final String pool;
    private List<Path> known = List.of();
    /** The command that failed last; it may still hang in the kernel. */
    private ZfsFailed failure;

    /** @param dataset its pool is meant */
    public PoolDevices(Zfs zfs, String dataset) {
        this.zfs = zfs;
        this.pool = dataset.split("/", 2)[0];
    }

    /** Those that serve; while ZFS does not answer, those that it named last. */
    public List<Path> online() {
        if (failure != null && failure.stillRuns()) {
            return known;
        }
        try {
            known = PoolReport.parse(status(), ZoneOffset.UTC).online().stream().map(DEVICES::resolve).toList();
        } catch (ZfsFailed failed) {
            failure = failed;
        } catch (IOException | IllegalArgumentException notUnderstood) {
            // PoolStatus reports it.
        }
        return known;
    }

    /** OpenZFS needs -P for whole paths (zpool-status(8)); zfs-fuse lacks it, and leaves out only "/dev/". */
    private List<String> status() throws IOException {
        Optional<List<String>> whole = zfs.tryRun(List.of("zpool", "status", "-P", pool), "invalid option");
        return whole.isPresent() ? whole.get() : zfs.run(List.of("zpool", "status", pool));
    }
}
