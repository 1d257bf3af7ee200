package dev.holdfast.host.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What a block device has completed and what it has not, as the kernel counts it (Documentation/block/stat.rst). To ask touches no
 * disk.
 *
 * @param name the folder or device by which people know it
 */
public record DeviceActivity(Path name, Path stat) {

    /** Reads, writes, discards and flushes; older kernels lack the last two. */
    private static final List<Integer> COMPLETED = List.of(0, 4, 11, 15);
    private static final int IN_FLIGHT = 8;

    /** Numbers of requests. */
    public record Counts(long completed, long inFlight) {

        public static Counts parse(String stat) {
            String[] fields = stat.strip().split("\\s+");
            return new Counts(
                    COMPLETED.stream().filter(at -> at < fields.length).mapToLong(at -> Long.parseLong(fields[at])).sum(),
                    Long.parseLong(fields[IN_FLIGHT]));
        }
    }

    /** Of the device that holds a folder; empty if no single one does, as with NFS, Btrfs and ZFS. */
    public static Optional<DeviceActivity> under(Path folder) {
        return by(folder, "unix:dev");
    }

    /** Of a block device; empty for a plain file. */
    public static Optional<DeviceActivity> of(Path device) {
        return by(device, "unix:rdev");
    }

    private static Optional<DeviceActivity> by(Path name, String number) {
        try {
            Path stat = statOf(((Number) Files.getAttribute(name, number)).longValue());
            return Files.isReadable(stat) ? Optional.of(new DeviceActivity(name, stat)) : Optional.empty();
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    /** Major and minor number as glibc packs them (sys/sysmacros.h). */
    public static Path statOf(long device) {
        long major = device >>> 8 & 0xfff | device >>> 32 & 0xfffff000L;
        long minor = device & 0xff | device >>> 12 & 0xffffff00L;
        return Path.of("/sys/dev/block/" + major + ":" + minor + "/stat");
    }

    Counts counts() throws IOException {
        return Counts.parse(Files.readString(stat));
    }
}
