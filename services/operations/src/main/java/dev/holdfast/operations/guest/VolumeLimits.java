package dev.holdfast.operations.guest;

import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.storage.directory.DirectoryDriver;
import dev.holdfast.view.output.Size;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Warns of a guest that is too large to be copied as a directory volume. It refuses none: the limits depend on the heap of the
 * nodes and on how the guest writes, and neither is known here.
 *
 * @param directories whether the volumes are directories; ZFS has none of these limits
 * @param reflinks whether their file system is known to clone files
 */
public record VolumeLimits(boolean directories, boolean reflinks) {

    /** What a busy machine with 2 cores reads in a pause of one second. */
    private static final long READ_PER_SECOND = 800L << 20;
    private static final Set<String> WITH_REFLINKS = Set.of("xfs", "btrfs");
    private static final String USE_ZFS = "Use a cluster on ZFS: './holdfast up --dataset POOL/holdfast/{node}'.";

    public static VolumeLimits of(TargetNode node) {
        try {
            Path there = Files.exists(node.volumes()) ? node.volumes() : node.volumes().getParent();
            return new VolumeLimits(node.dataset().isEmpty(), WITH_REFLINKS.contains(Files.getFileStore(there).type()));
        } catch (IOException unknown) {
            return new VolumeLimits(node.dataset().isEmpty(), false);
        }
    }

    /** @param bytes of data that the guest is known to have */
    public Optional<String> warning(GuestSpec guest, long bytes) {
        if (!directories) {
            return Optional.empty();
        }
        if (bytes > DirectoryDriver.USUAL_MOST_DATA) {
            return Optional.of("%s has %s of data. %s %s".formatted(guest.name(), Size.of(bytes), sizeLimit(), USE_ZFS));
        }
        if (disks(guest) > DirectoryDriver.USUAL_MOST_DATA) {
            return Optional.of("the disks of %s can grow to %s. %s %s"
                    .formatted(guest.name(), Size.of(disks(guest)), sizeLimit(), USE_ZFS));
        }
        return isReadInPause(guest) && bytes > readInPause(guest)
                ? Optional.of("%s has %s of data. %s Raise it (2s at most), or use ZFS, XFS or btrfs."
                        .formatted(guest.name(), Size.of(bytes), pauseLimit(guest)))
                : Optional.empty();
    }

    /** The limits alone, for a guest that may grow. */
    public Optional<String> note(GuestSpec guest) {
        return directories
                ? Optional.of(sizeLimit() + (isReadInPause(guest) ? " " + pauseLimit(guest) : "") + " Larger guests need ZFS.")
                : Optional.empty();
    }

    private static String sizeLimit() {
        return "With the default heap, a directory volume over " + Size.of(DirectoryDriver.USUAL_MOST_DATA)
                + " gets no replicas for a failover.";
    }

    private static String pauseLimit(GuestSpec guest) {
        return "Without reflinks, about %s of constantly written files fit into replication.maxPause (%s). With more, replication fails."
                .formatted(Size.of(readInPause(guest)), DurationText.of(guest.replication().maxPause()));
    }

    /** QEMU copies the disks of a machine while it runs. */
    private boolean isReadInPause(GuestSpec guest) {
        return !reflinks && guest.machine() == null;
    }

    private static long readInPause(GuestSpec guest) {
        return READ_PER_SECOND * guest.replication().maxPause().toMillis() / 1000;
    }

    private static long disks(GuestSpec guest) {
        return guest.machine() == null
                ? 0
                : guest.machine().disks().stream().map(MachineDisk::sizeBytes).filter(Objects::nonNull).reduce(0L, Long::sum);
    }
}
