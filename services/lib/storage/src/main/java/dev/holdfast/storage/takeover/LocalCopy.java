package dev.holdfast.storage.takeover;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.copy.PreviousCopy;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.mirror.MirrorStore;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import java.io.IOException;
import java.util.Optional;

/** The newest data of a guest on this node. The disk says what is there; the saved state may be older, and only adds what it proves. */
public sealed interface LocalCopy {

    /** The guest ran here after the newest snapshot was taken. */
    record LiveVolume() implements LocalCopy {}

    /** The newest snapshot, and the writes after it. */
    record Mirrored(Snapshot snapshot, Mirror mirror) implements LocalCopy {}

    /** The newest snapshot alone. */
    record Replica(Snapshot snapshot) implements LocalCopy {}

    /** No data of the guest is here. */
    record Nothing() implements LocalCopy {}

    /**
     * Only reads.
     *
     * @param knownEpochs the greatest epoch of the old cluster; a live volume from above it was made by an attempt that was cut off
     */
    static LocalCopy of(GuestState guest, String node, VolumeDriver driver, long knownEpochs) throws IOException {
        String volume = guest.spec().storageName();
        Optional<Snapshot> newest = driver.newest(volume).map(StoredSnapshot::snapshot);
        if (guest.lastWriter() == null
                && newest.filter(found -> found.epoch() > knownEpochs).isEmpty()) {
            return new Nothing();
        }
        if (isOwnVolume(driver, volume, knownEpochs) && !guest.isDamagedOn(node) && hasRunSince(guest, node, newest)) {
            return new LiveVolume();
        }
        if (newest.isEmpty() || isOfRemovedGuest(guest, node, newest.get())) {
            return new Nothing();
        }
        Optional<Mirror> mirror = guest.completeMirror()
                .filter(complete -> complete.node().equals(node))
                .or(() -> guest.previousCopy()
                        .filter(copy -> copy.isMirrorOn(node))
                        .map(PreviousCopy::mirror))
                .filter(complete -> complete.epoch() == newest.get().epoch());
        return mirror.isPresent() && completes(mirror.get(), newest.get(), guest, new MirrorStore(driver, volume))
                ? new Mirrored(newest.get(), mirror.get())
                : new Replica(newest.get());
    }

    /** Of a volume that no saved state names, as on a host that ran an older release. */
    static LocalCopy ofUnknown(String volume, String node, VolumeDriver driver, long knownEpochs) throws IOException {
        Optional<Snapshot> newest = driver.newest(volume).map(StoredSnapshot::snapshot);
        if (isOwnVolume(driver, volume, knownEpochs)
                && newest.filter(found -> !found.owner().equals(node)).isEmpty()) {
            return new LiveVolume();
        }
        return newest.<LocalCopy>map(Replica::new).orElseGet(Nothing::new);
    }

    private static boolean isOwnVolume(VolumeDriver driver, String volume, long knownEpochs) throws IOException {
        return driver.hasLive(volume)
                && driver.origin(volume)
                        .filter(origin -> origin.epoch() >= knownEpochs + CopyPromotion.RETURN_GAP)
                        .isEmpty();
    }

    /** A start that was ordered may have written. The idle end of a live migration has not. */
    private static boolean hasRunSince(GuestState guest, String node, Optional<Snapshot> newest) {
        long since = newest.map(Snapshot::epoch).orElse(0L);
        return newest.filter(found -> found.owner().equals(node)).isPresent()
                || guest.hasNewestVolumeOn(node) && guest.lastWriter().epoch() >= since
                || !guest.isPassiveOn(node)
                        && guest.openMigration().isEmpty()
                        && guest.runners().stream()
                                .anyMatch(runner -> runner.node().equals(node) && runner.epoch() >= since);
    }

    private static boolean isOfRemovedGuest(GuestState guest, String node, Snapshot newest) {
        return guest.volumes().earlierOn().contains(node)
                && guest.lastWriter() != null
                && newest.epoch() < guest.lastWriter().epoch();
    }

    /**
     * A mirror may have been lost after the state was saved. A snapshot from after that loss holds newer blocks than the write log, and a
     * replay would mix two moments. So the snapshot must be one that the state knows, or the log must have outlived it.
     */
    private static boolean completes(Mirror mirror, Snapshot snapshot, GuestState guest, MirrorStore store)
            throws IOException {
        Snapshot known = guest.replication().taken();
        return mirror.base().isAtLeast(snapshot)
                || known != null && known.isAtLeast(snapshot)
                || guest.lastWriter().epoch() > mirror.epoch()
                || store.tookWritesAfter(mirror, snapshot);
    }
}
