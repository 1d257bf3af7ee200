package dev.holdfast.node.disk;

import dev.holdfast.cluster.takeover.SavedState;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.promotion.ReplicaFloors;
import dev.holdfast.storage.takeover.ReturningVolumes;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The order that an old host keeps its data as branches, before it receives anything from the cluster that has taken over. It is a folder
 * with the old cluster's saved state, and a mark for each volume that is done.
 */
@NullMarked
public record ReturnOrder(Path machineFolder) {

    private static final Logger LOG = LoggerFactory.getLogger(ReturnOrder.class);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int MOST_POLLS = 150;

    private Path folder() {
        return machineFolder.resolve("returning");
    }

    public boolean isPending() {
        return Files.exists(folder());
    }

    /** Gives the order. One that stands already keeps its state. */
    public void give(Path savedState) throws IOException {
        Durable.createDirectory(folder());
        if (Files.exists(savedState) && Files.notExists(folder().resolve("state"))) {
            Durable.rename(savedState, folder().resolve("state"));
        }
    }

    /**
     * Does what was ordered and not done yet. If this fails, nothing may be received.
     *
     * @param present the new cluster; empty until it was read
     */
    public void carryOut(
            String node, VolumeDriver driver, ReplicaFloors floors, Supplier<Optional<ClusterState>> present)
            throws IOException {
        if (!isPending()) {
            return;
        }
        ReturningVolumes volumes = new ReturningVolumes(node, driver, floors, before(), await(present));
        for (String volume : driver.guests()) {
            Path done = folder().resolve("done-" + volume);
            if (Files.notExists(done)) {
                LOG.info("keeping what this node holds of {} from before the takeover", volume);
                try {
                    volumes.keep(volume);
                } catch (IOException failed) {
                    throw new IOException(
                            "no replica is taken until the old data of " + volume + " is a branch: "
                                    + failed.getMessage(),
                            failed);
                }
                Durable.replace(done, new byte[0]);
            }
        }
        // In one step: without its marks, the order would be carried out on the new replicas.
        Path finished = machineFolder.resolve("returned");
        FileTree.delete(finished);
        Durable.rename(folder(), finished);
        FileTree.delete(finished);
    }

    private ClusterState before() {
        try {
            return SavedState.read(folder().resolve("state"))
                    .map(SavedState::state)
                    .orElse(ClusterState.EMPTY);
        } catch (IOException damaged) {
            LOG.warn("{}; the write logs of mirrors are left out", damaged.getMessage());
            return ClusterState.EMPTY;
        }
    }

    private static ClusterState await(Supplier<Optional<ClusterState>> present) throws IOException {
        for (int poll = 0; poll < MOST_POLLS && present.get().isEmpty(); poll++) {
            LockSupport.parkNanos(POLL.toNanos());
        }
        return present.get().orElseThrow(() -> new IOException("this node has not read the cluster's state yet"));
    }
}
