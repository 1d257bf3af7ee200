package dev.holdfast.storage.promotion;

import dev.holdfast.core.volume.ReplicaFloor;
import dev.holdfast.storage.mirror.MirrorStore;
import java.io.IOException;

/** Deletes a live volume that a live migration left, and that holds nothing of its own. Can be run again after a cut. */
public record Discard(MirrorStore store, VolumeGate gate) {
    /** Leaves the volume alone if the gate refuses. */
    public void run(ReplicaFloor asked) throws IOException {
        if (gate.pass(store.volume(), asked)
                .or(() -> gate.unused(store.volume()))
                .isEmpty()) {
            store.driver().discardLive(store.volume());
            store.noteMigration(0);
        }
    }
}
