package dev.holdfast.storage.directory;

import dev.holdfast.storage.capture.LiveFile;
import dev.holdfast.storage.image.ImageStore;
import dev.holdfast.storage.manifest.Entry;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.spill.Spill;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.ReadableSnapshot;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeDriver;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the directory driver keeps in memory of one guest. Nothing here is needed after a restart. */
final class GuestVolume {

    final VolumeLayout layout;
    final SnapshotStore store;
    final ImageStore images;
    final CutReceive cut = new CutReceive(this);

    /** Id of the snapshot that the standby images hold. Retention keeps it, so that their next update is small. */
    volatile String standby = "";

    /** Snapshot, promote and set aside: whoever reads or replaces live. */
    final ReentrantLock liveLock = new ReentrantLock();

    final ReentrantLock receiveLock = new ReentrantLock();

    private final Map<String, ImageWork.Tracking> tracked = new ConcurrentHashMap<>();
    private final Map<String, Integer> uses = new HashMap<>();
    /** A stored file is damaged, and each increment would link it again. After a restart, the next scrub finds it again. */
    volatile boolean needsWholeCopy;

    private VolumeScrub scrub;
    private Remembered remembered = new Remembered("", Map.of());
    private Spill rememberedFiles;

    /** Live files as they were, quiet, when the snapshot was taken. */
    private record Remembered(String snapshot, Map<String, LiveFile> files) {}

    GuestVolume(VolumeLayout layout) {
        this.layout = layout;
        this.store = new SnapshotStore(layout);
        this.images = new ImageStore(layout,
                () -> Stream.concat(tracked.values().stream().map(each -> each.scan().from()), cut.arrived().stream()).toList());
    }

    /** Null if that disk has none. */
    ImageWork.Tracking tracking(String disk) {
        return tracked.get(disk);
    }

    /** Under {@link #liveLock}. */
    void track(String disk, ImageWork.Tracking tracking) {
        Optional.ofNullable(tracked.put(disk, tracking)).ifPresent(before -> images.release(before.scan().from()));
    }

    /** Under {@link #liveLock}. */
    void endTracking() {
        List.copyOf(tracked.keySet()).forEach(disk -> images.release(tracked.remove(disk).scan().from()));
    }

    /** Those of a snapshot. The manifests of a volume that never had any are not read: they may be large. */
    List<Entry.Image> imagesOf(String snapshot) throws IOException {
        return Files.notExists(layout.images())
                ? List.of()
                : Stored.open(store.place(snapshot).orElseThrow(() -> Failure.noSnapshot(snapshot))).images();
    }

    /** Under {@link #liveLock}. */
    Map<String, LiveFile> known(String snapshot) {
        return remembered.snapshot.equals(snapshot) ? remembered.files : Map.of();
    }

    /** Whether this process has taken a snapshot of it. Under {@link #liveLock}. */
    boolean hasTakenSnapshot() {
        return !remembered.snapshot.isEmpty();
    }

    /** Under {@link #liveLock}. */
    void remember(String snapshot, Function<Spill, Map<String, LiveFile>> files) {
        forget();
        rememberedFiles = new Spill(layout.folder().getParent());
        try {
            remembered = new Remembered(snapshot, files.apply(rememberedFiles));
        } catch (UncheckedIOException noRoom) {
            // The snapshot is complete. The next one reads every file.
            forget();
        }
    }

    /** Under {@link #liveLock}. */
    void forget() {
        remembered = new Remembered("", Map.of());
        Optional.ofNullable(rememberedFiles).ifPresent(Spill::close);
    }

    /** Finds a snapshot and keeps it from being deleted until {@link #release}. */
    synchronized Optional<Stored> use(String snapshot) {
        Optional<Stored> found = store.find(snapshot);
        found.ifPresent(stored -> uses.merge(snapshot, 1, Integer::sum));
        return found;
    }

    /** As {@link #use}, without the manifest in memory. */
    synchronized Optional<ReadableSnapshot> read(String snapshot) {
        Optional<ReadableSnapshot> found =
                store.place(snapshot).flatMap(folder -> store.summary(folder).map(summary -> new HeldSnapshot(this, summary, folder)));
        found.ifPresent(held -> uses.merge(snapshot, 1, Integer::sum));
        return found;
    }

    synchronized void release(String snapshot) {
        uses.computeIfPresent(snapshot, (id, count) -> count == 1 ? null : count - 1);
    }

    synchronized boolean deleteUnlessUsed(String snapshot) throws IOException {
        if (uses.containsKey(snapshot)) {
            return false;
        }
        List<Entry.Image> held = imagesOf(snapshot);
        store.delete(snapshot);
        held.forEach(images::release);
        return true;
    }

    /** Deletes a snapshot whose manifest cannot be read, unless it is in use. */
    synchronized boolean deleteUnreadable(String snapshot) throws IOException {
        if (uses.containsKey(snapshot) || !store.exists(snapshot) || store.find(snapshot).isPresent()) {
            return false;
        }
        store.delete(snapshot);
        return true;
    }

    synchronized VolumeScrub scrub(VolumeDriver driver) {
        scrub = scrub == null ? new VolumeScrub(driver, this) : scrub;
        return scrub;
    }

    boolean hasSoundIndexes(List<Entry.Image> disks) throws IOException {
        for (Entry.Image disk : disks) {
            if (!images.hasSoundIndexes(disk)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Adds what a disk lacks of the snapshot that it was tracked from. A run that took no snapshot knows only the mark of its start.
     *
     * @param written blocks by the mark since which the machine has written them
     */
    Map<String, BitSet> withTracking(String disk, Map<String, BitSet> written) throws IOException {
        Map<String, BitSet> all = new HashMap<>(written);
        ImageWork.Tracking tracking = tracking(disk);
        if (tracking != null && tracking.first().stale() != null && written.containsKey(tracking.mark())) {
            for (StoredSnapshot stored : store.all().reversed()) {
                if (imagesOf(stored.id()).contains(tracking.first().from())) {
                    all.putIfAbsent(ImageWork.markOf(stored.snapshot()), tracking.first().and(written.get(tracking.mark())).stale());
                    break;
                }
            }
        }
        return all;
    }

    boolean isSuspect(String snapshot) throws IOException {
        return imagesOf(snapshot).stream().anyMatch(images::isSuspect);
    }
}
