package dev.holdfast.storage.takeover;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.volume.FoundBranch;
import dev.holdfast.core.volume.ReplicaFloor;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.promotion.MirrorPromotion;
import dev.holdfast.storage.promotion.Promotion;
import dev.holdfast.storage.promotion.ReplicaFloors;
import dev.holdfast.storage.promotion.VolumeGate;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.util.Optional;

/**
 * Makes a {@link LocalCopy} the live volume, without an order from a log. Nothing else may use the driver meanwhile. It can run again
 * after a power cut.
 *
 * @param epoch the first of {@link #ATTEMPTS} that it may use; above all of the old cluster's
 */
public record CopyPromotion(VolumeDriver driver, ReplicaFloors floors, long epoch) {

    /** How far above its known epochs a node takes over. The old cluster may have gone on unseen, but not by so many starts. */
    public static final long TAKEOVER_GAP = 1_000_000;

    /** The same for an old host that returns. Its floors must stay below the epochs of the new cluster. */
    public static final long RETURN_GAP = TAKEOVER_GAP / 2;

    private static final long ATTEMPTS = 999;

    /** No real one is needed, because no order can come late. */
    static final Incarnation ANY = new Incarnation(1, 1);

    /** The epochs of the new cluster begin above this one. */
    public static long epochsAfterTakeover(long knownEpochs) {
        return knownEpochs + TAKEOVER_GAP + ATTEMPTS;
    }

    /** The greatest epoch that it may use. */
    public long lastEpoch() {
        return epoch + ATTEMPTS;
    }

    /** Returns what the live volume holds now. That is less than was asked for if the mirror's write log is unusable. */
    public LocalCopy run(String volume, LocalCopy copy) throws IOException {
        switch (copy) {
            case LocalCopy.Nothing _ -> {}
            case LocalCopy.LiveVolume _ ->
                floors.file(volume, new ReplicaFloor(epoch, ReplicaFloor.Purpose.PROMOTE, ANY));
            case LocalCopy.Replica(Snapshot snapshot) -> promoteReplica(volume, snapshot);
            case LocalCopy.Mirrored(Snapshot snapshot, Mirror mirror) -> {
                Promotion.Outcome outcome = new MirrorPromotion(new MirrorStore(driver, volume), gate())
                        .run(prepare(volume, snapshot), mirror, false);
                if (outcome instanceof Promotion.Outcome.Refused refused
                        && refused.refusal().detail().startsWith(Mirror.UNUSABLE)) {
                    promoteReplica(volume, snapshot);
                    return new LocalCopy.Replica(snapshot);
                }
                require(outcome);
            }
        }
        return copy;
    }

    private void promoteReplica(String volume, Snapshot snapshot) throws IOException {
        require(new Promotion(driver, gate()).run(prepare(volume, snapshot)));
    }

    /** Each attempt begins anew, under an epoch of its own. No guest has run on what an earlier one made, which may be half replayed. */
    private Promotion.Command prepare(String volume, Snapshot snapshot) throws IOException {
        long next = Math.max(
                epoch, floors.floor(volume).map(floor -> floor.epoch() + 1).orElse(epoch));
        if (next > lastEpoch()) {
            throw new IOException(
                    "its replica floor is " + (next - 1) + ", which is too high for a takeover at epoch " + epoch);
        }
        if (driver.hasLive(volume)) {
            if (driver.origin(volume).filter(origin -> origin.epoch() >= epoch).isPresent()) {
                driver.discardLive(volume);
            } else {
                // What an earlier run or a live migration left here is kept, unless the snapshot holds all of it.
                driver.supersede(volume, FoundBranch.ofTakeover(), snapshot.id());
            }
        }
        return new Promotion.Command(volume, next, ANY, Optional.of(snapshot));
    }

    private VolumeGate gate() {
        return new VolumeGate(ANY, floors, (_, _) -> true, _ -> Optional.empty(), Steps.NONE);
    }

    private static void require(Promotion.Outcome outcome) throws IOException {
        if (outcome instanceof Promotion.Outcome.Refused refused) {
            throw new IOException(refused.refusal().detail());
        }
    }
}
