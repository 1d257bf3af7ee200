package dev.holdfast.storage.takeover;

import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.FoundBranch;
import dev.holdfast.core.volume.NamedSnapshot;
import dev.holdfast.core.volume.ReplicaFloor;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.promotion.ReplicaFloors;
import dev.holdfast.storage.volume.LiveOrigin;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The volumes of an old host that has joined the cluster which took over (rule T4). The new cluster's epochs outrank all of them, so its
 * replicas would replace data that is newer than what it began with.
 *
 * @param before the old cluster as this node saved it last; empty of guests if it saved none
 * @param now the new cluster
 */
public record ReturningVolumes(
        String node, VolumeDriver driver, ReplicaFloors floors, ClusterState before, ClusterState now) {

    /** Makes the best copy here a branch, unless the guest went on from that very data, and each named snapshot that only this node has. */
    public void keep(String volume) throws IOException {
        Optional<GuestState> old = storedAs(before, volume);
        Optional<GuestState> present = storedAs(now, volume);
        long epochs = Math.max(
                before.epochs(),
                driver.newest(volume)
                        .map(StoredSnapshot::snapshot)
                        .map(Snapshot::epoch)
                        .orElse(0L));
        LocalCopy copy = old.isPresent() ? LocalCopy.of(old.get(), node, driver, epochs) : new LocalCopy.Nothing();
        if (copy instanceof LocalCopy.Nothing) {
            copy = LocalCopy.ofUnknown(volume, node, driver, epochs);
        }
        String wentOnFrom =
                Objects.requireNonNullElse(present.map(GuestState::promotedFrom).orElse(null), "");
        // A takeover that this node has given up has raised its floor.
        long epoch = Math.max(
                epochs + CopyPromotion.RETURN_GAP,
                floors.floor(volume).map(ReplicaFloor::epoch).orElse(0L));
        if (!(copy instanceof LocalCopy.Replica(Snapshot snapshot)
                && snapshot.id().equals(wentOnFrom))) {
            new CopyPromotion(driver, floors, epoch).run(volume, copy);
        }
        driver.supersede(volume, FoundBranch.ofTakeover(), wentOnFrom);
        List<String> listed = namedSnapshots(present);
        for (String named : namedSnapshots(old)) {
            if (!listed.contains(named) && driver.find(volume, named).isPresent()) {
                driver.promote(volume, new LiveOrigin(epoch, CopyPromotion.ANY, named));
                driver.setAside(volume, FoundBranch.ofTakeover(), driver.divergence(volume, wentOnFrom));
            }
        }
    }

    private static List<String> namedSnapshots(Optional<GuestState> guest) {
        return guest.stream()
                .flatMap(known -> known.snapshots().stream())
                .filter(NamedSnapshot::isTaken)
                .map(named -> named.snapshot().id())
                .toList();
    }

    private static Optional<GuestState> storedAs(ClusterState state, String volume) {
        return state.guests().values().stream()
                .filter(guest -> guest.spec().storageName().equals(volume))
                .findFirst();
    }
}
