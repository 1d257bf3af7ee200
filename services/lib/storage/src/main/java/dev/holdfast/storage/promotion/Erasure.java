package dev.holdfast.storage.promotion;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.ReplicaFloor;
import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.file.Mount;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Deletes all that this node keeps of a removed guest (rule R11). Can be run again after a cut at any step. Once it has
 * come to its end it deletes nothing more: a later guest may have that storage name by then.
 */
public final class Erasure {

    /** An order to an earlier incarnation may still be under way in this process. */
    private static final Object ONE_AT_A_TIME = new Object();

    private final VolumeDriver driver;
    private final VolumeGate gate;

    public Erasure(VolumeDriver driver, VolumeGate gate) {
        this.driver = driver;
        this.gate = gate;
    }

    /**
     * Carries out the order of that epoch, and says whether anything was there.
     *
     * @throws IOException with the reason, if anything may be left
     */
    public boolean run(String volume, long epoch, Incarnation incarnation) throws IOException {
        synchronized (ONE_AT_A_TIME) {
            ReplicaFloors done = gate.floors.ofDeletions();
            if (done.floor(volume).filter(floor -> floor.epoch() >= epoch).isPresent()) {
                return false;
            }
            ReplicaFloor asked = new ReplicaFloor(epoch, ReplicaFloor.Purpose.SET_ASIDE, incarnation);
            Optional<VolumeRefusal> refusal = gate.pass(volume, asked).or(() -> gate.unused(volume));
            if (refusal.isPresent()) {
                throw new IOException(refusal.get().detail());
            }
            boolean found = driver.delete(volume);
            done.file(volume, asked);
            return found;
        }
    }

    /** Deletes a guest's folder, and says whether it was there. What somebody has mounted in it is not the guest's. */
    public static boolean deleteFolder(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return false;
        }
        String real = folder.toRealPath().toString();
        for (Mount mount : Mount.all()) {
            if (mount.isIn(real)) {
                throw new IOException("a file system is mounted at " + mount.mountPoint() + ". Unmount it");
            }
        }
        FileTree.delete(folder);
        Durable.sync(folder.getParent());
        return true;
    }
}
