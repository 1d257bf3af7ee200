package dev.holdfast.storage.promotion;

import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Numbers the snapshots of a live volume under one epoch. A person may delete them all to make room. The numbers must go on all the same,
 * because a replica with a higher number counts as newer than the volume.
 */
@NullMarked
public record SnapshotSequence(VolumeDriver driver, String volume, long epoch) {

    /** @param known the guest as the log shows it, if that was read */
    public long next(Optional<GuestState> known) throws IOException {
        long next = driver.nextSequence(volume, epoch);
        long logged = known.map(this::lastLogged).orElse(0L);
        return next > logged || mayBeRolledBack() ? next : logged + 1;
    }

    private long lastLogged(GuestState guest) {
        return Stream.concat(
                        guest.replicas().values().stream(),
                        Stream.ofNullable(guest.replication().taken()))
                .filter(snapshot -> snapshot.epoch() == epoch)
                .mapToLong(Snapshot::sequence)
                .max()
                .orElse(0);
    }

    /** A rollback by another program takes only the later snapshots away. What it leaves must not outrank the replicas. */
    private boolean mayBeRolledBack() throws IOException {
        return !driver.snapshots(volume).isEmpty();
    }
}
