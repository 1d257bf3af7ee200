package dev.holdfast.storage.promotion;

import dev.holdfast.core.volume.ReplicaFloor;
import dev.holdfast.storage.mirror.MirrorStore;
import java.io.IOException;
import java.util.Optional;

/** Deletes a live volume that a live migration left, and that holds nothing of its own. Can be run again after a cut. */
public record Discard(MirrorStore store, VolumeGate gate) {

    /** @throws IOException also if the gate refuses */
    public void run(ReplicaFloor asked) throws IOException {
        Optional<VolumeRefusal> refusal = gate.pass(store.volume(), asked).or(() -> gate.unused(store.volume()));
        if (refusal.isPresent()) {
            throw new IOException(refusal.get().detail());
        }
        store.driver().discardLive(store.volume());
        store.noteMigration(0);
    }
}
