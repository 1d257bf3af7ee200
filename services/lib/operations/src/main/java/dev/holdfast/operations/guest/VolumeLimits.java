package dev.holdfast.operations.guest;

import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineDisk;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.storage.directory.DirectoryDriver;
import dev.holdfast.storage.manifest.Entry.Image;
import dev.holdfast.view.output.Size;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
        if (guest.machine() != null) {
            return diskWarning(guest, bytes);
        }
        if (bytes > DirectoryDriver.USUAL_MOST_DATA) {
            return Optional.of("%s has %s of data, and will be unprotected. %s %s".formatted(guest.name(), Size.of(bytes), sizeLimit(), USE_ZFS));
        }
        return !reflinks && bytes > readInPause(guest)
                ? Optional.of("%s has %s of data. %s Raise it (2s at most), or use ZFS, XFS or btrfs."
                        .formatted(guest.name(), Size.of(bytes), pauseLimit(guest)))
                : Optional.empty();
    }

    /** The limits alone, for a guest that may grow. */
    public Optional<String> note(GuestSpec guest) {
        return directories && guest.machine() == null
                ? Optional.of(sizeLimit() + (reflinks ? "" : " " + pauseLimit(guest)) + " Larger guests need ZFS.")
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

    private static long readInPause(GuestSpec guest) {
        return READ_PER_SECOND * guest.replication().maxPause().toMillis() / 1000;
    }

    /** Only a disk that cannot be kept as an image counts against the limit. */
    private static Optional<String> diskWarning(GuestSpec guest, long bytes) {
        List<MachineDisk> limited = guest.machine().disks().stream()
                .filter(disk -> disk.kind() == MachineDisk.Kind.DISK && !Image.isName(Path.of(disk.file()).normalize().toString()))
                .toList();
        long most = limited.stream().mapToLong(disk -> Objects.requireNonNullElse(disk.sizeBytes(), bytes)).sum();
        return most <= DirectoryDriver.USUAL_MOST_DATA
                ? Optional.empty()
                : Optional.of(("%s will be unprotected once '%s' holds more than %s. A disk has no such limit if it is in no subfolder, "
                        + "and its name has only letters, digits and . _ + -")
                        .formatted(guest.name(), limited.getFirst().file(), Size.of(DirectoryDriver.USUAL_MOST_DATA)));
    }
}
