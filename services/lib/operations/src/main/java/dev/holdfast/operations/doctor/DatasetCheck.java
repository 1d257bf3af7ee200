package dev.holdfast.operations.doctor;

import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/** Notes directory volumes that lie on ZFS, where datasets would need no pause. */
final class DatasetCheck {

    private DatasetCheck() {}

    static Optional<Check> of(ClusterConfig config, String node, NodeFolder here) {
        try {
            return of(
                    node,
                    config.dataset().isPresent() || config.isGuestless(node),
                    Files.getFileStore(here.volumes()).type());
        } catch (IOException saidByTheDiskChecks) {
            return Optional.empty();
        }
    }

    static Optional<Check> of(String node, boolean hasDataset, String fileSystem) {
        return hasDataset || !fileSystem.equals("zfs")
                ? Optional.empty()
                : Optional.of(Check.note(
                        "dataset",
                        node,
                        "the volumes are directories on ZFS, so each snapshot reads the changed files, and can stall a machine",
                        "set the module option zfs_dmu_offset_next_sync=0; for large or busy guests, "
                                + "make a cluster with --dataset POOL/holdfast"));
    }
}
