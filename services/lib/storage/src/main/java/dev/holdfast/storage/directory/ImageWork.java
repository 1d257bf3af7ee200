package dev.holdfast.storage.directory;

import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.storage.capture.ChangeNotes;
import dev.holdfast.storage.capture.DiskCopies;
import dev.holdfast.storage.capture.ImageScan;
import dev.holdfast.storage.capture.LiveFile;
import dev.holdfast.storage.capture.LiveTree;
import dev.holdfast.storage.image.ImageWriter;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry.Image;
import dev.holdfast.storage.manifest.Manifest;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.PauseLimit;
import dev.holdfast.storage.volume.RunningDisks;
import dev.holdfast.storage.volume.SnapshotRequest;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.TrackedDisks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The images of one snapshot, under the locks of the live volume and of the image store.
 *
 * <p>QEMU copies what a machine wrote since a mark. If it has no mark of the last snapshot, it gets a new one, and then the file is
 * read into a draft. That reading may be torn, but only in blocks that were written after the mark, which QEMU's copy replaces.
 *
 * <p>Blocks that are damaged in the store are read into the draft too, and only those: the rest of the live disk may have rotted.
 */
final class ImageWork {

    /** Beside a machine's disks, a file of this size is an image too: a disc, or a disk that was taken out. */
    static final long LARGE = 256L << 20;

    private static final Duration ASK_MACHINE_EVERY = Duration.ofSeconds(2);

    /**
     * A disk differs from what the scan gives only where the machine wrote since the mark.
     *
     * @param first the scan at the time of the mark, before a snapshot that failed has left its draft in {@code scan}
     */
    record Tracking(String mark, ImageScan scan, ImageScan first) {

        Tracking(String mark, ImageScan scan) {
            this(mark, scan, scan);
        }
    }

    private final GuestVolume volume;
    private final Optional<Manifest> base;
    private final TrackedDisks machine;
    private final Steps steps;
    private final ChangeNotes notes;
    private final Map<String, Image> drafts = new TreeMap<>();
    private final Map<String, String> since = new HashMap<>();
    private final List<LiveFile> atRest = new ArrayList<>();
    private long askedAt = System.nanoTime();
    private SnapshotRequest.Reading reading;
    private long bytesRead;
    private long bytesToRead;

    /** @param disks null if no machine runs */
    ImageWork(GuestVolume volume, Optional<Stored> base, RunningDisks disks, Steps steps) {
        this.volume = volume;
        this.base = base.map(Stored::manifest);
        this.machine = disks instanceof TrackedDisks tracked ? tracked : null;
        this.steps = steps;
        this.notes = new ChangeNotes(volume.layout);
    }

    /** Sets the marks as early as possible: the note of the last stop counts only until the machine's first write. */
    void track() throws IOException {
        for (String disk : machine == null ? List.<String>of() : machine.files()) {
            if (Image.isName(disk)) {
                tracking(notes.describe(disk));
                notes.forget(disk);
            }
        }
    }

    /** Chooses the images, and reads what QEMU will not copy. */
    void draft(SnapshotRequest request) throws IOException {
        Set<String> before = base.stream()
                .flatMap(manifest -> manifest.images().stream())
                .map(Image::path)
                .collect(Collectors.toSet());
        if (machine == null && (!(request.pause() instanceof Pause.NotRunning) || before.isEmpty())) {
            return;
        }
        Instant begun = Instant.now();
        LiveTree tree = LiveTree.read(volume.layout.live(), PauseLimit.none());
        Map<LiveFile, Tracking> disks = new LinkedHashMap<>();
        Map<LiveFile, ImageScan> files = new LinkedHashMap<>();
        for (LiveFile file : tree.files().values()) {
            if (!Image.isName(file.path()) || tree.links().containsValue(file.path())) {
                continue;
            }
            if (machine != null && machine.files().contains(file.path())) {
                disks.put(file, tracking(file));
                bytesToRead += disks.get(file).scan().bytes(volume.layout.live());
            } else if (before.contains(file.path()) || file.size() >= LARGE) {
                files.put(file, scanOf(file));
                bytesToRead += files.get(file).bytes(volume.layout.live());
            }
        }
        reading = request.reading();
        for (var disk : disks.entrySet()) {
            draftDisk(disk.getKey(), disk.getValue());
        }
        for (var file : files.entrySet()) {
            draftFile(file.getKey(), file.getValue(), begun);
        }
    }

    private void draftDisk(LiveFile file, Tracking tracking) throws IOException {
        Image draft = read(notes.describe(file.path()), tracking.scan());
        // If this snapshot fails, the next one goes on from here.
        volume.track(file.path(), new Tracking(tracking.mark(), new ImageScan(draft, new BitSet()), tracking.first()));
        drafts.put(file.path(), draft);
        since.put(file.path(), tracking.mark());
    }

    private void draftFile(LiveFile file, ImageScan scan, Instant begun) throws IOException {
        drafts.put(file.path(), read(file, scan));
        if (notes.describe(file.path()).ctime() != file.ctime()) {
            throw new IOException(
                    "'" + file.path() + "' is no disk of the running machine, and changed while it was read");
        }
        if (scan.stale() != null || file.quietAt(begun)) {
            atRest.add(file);
        }
    }

    private Tracking tracking(LiveFile file) throws IOException {
        Set<String> marks = machine.marks(file.path());
        Image last = imageIn(base, file);
        if (last.size() > 0 && marks.contains(markOf(base.orElseThrow().snapshot()))) {
            return new Tracking(markOf(base.orElseThrow().snapshot()), new ImageScan(last, new BitSet()));
        }
        Tracking tracking = volume.tracking(file.path());
        if (tracking == null
                || !marks.contains(tracking.mark())
                || tracking.scan().from().size() > file.size()) {
            // In this order: whatever was written before the mark has made the note invalid.
            String mark = machine.mark(file.path());
            tracking = new Tracking(mark, scanOf(file));
            volume.track(file.path(), tracking);
        }
        return tracking;
    }

    private ImageScan scanOf(LiveFile file) throws IOException {
        Map<String, BitSet> changed = notes.read(file.path());
        for (StoredSnapshot noted : volume.store.all().reversed()) {
            BitSet stale = changed.get(markOf(noted.snapshot()));
            Image image =
                    stale == null ? null : imageIn(volume.store.find(noted.id()).map(Stored::manifest), file);
            if (image != null && image.size() > 0) {
                return new ImageScan(image, stale);
            }
        }
        return new ImageScan(imageIn(base, file), null);
    }

    private Image imageIn(Optional<Manifest> manifest, LiveFile file) {
        return manifest.map(found -> found.image(file.path()))
                .filter(image -> image.size() <= file.size())
                .orElse(Image.empty(file.path()));
    }

    static String markOf(Snapshot snapshot) {
        return TrackedDisks.markOf(snapshot.epoch(), snapshot.sequence());
    }

    private Image read(LiveFile file, ImageScan scan) throws IOException {
        BitSet damaged = volume.images.damagedBlocks(scan.from());
        BitSet unindexed = new BitSet();
        Image sound = volume.images.withoutLostPages(scan.from(), unindexed);
        try (ImageWriter writer = new ImageWriter(volume.images, sound, steps)) {
            new ImageScan(sound, scan.stale())
                    .and(damaged)
                    .and(unindexed)
                    .read(volume.layout.live(), file.size(), (block, bytes) -> {
                        requireMachine();
                        count(bytes);
                        if (unindexed.get(block)) {
                            writer.putUnchecked(block, bytes);
                        } else if (damaged.get(block)) {
                            writer.repair(block, bytes, scan.reads(block));
                        } else {
                            writer.put(block, bytes);
                        }
                    });
            return writer.finish(file.attributes(), file.size());
        }
    }

    /** Holes come as zeros, and are not in the total. */
    private void count(ByteBuffer block) {
        if (!block.equals(ByteBuffer.wrap(Blocks.ZEROS))) {
            bytesRead += Blocks.BLOCK;
        }
        reading.reached(bytesRead, Math.max(bytesRead, bytesToRead));
    }

    /** A long reading must not hold the volume of a machine that has ended. */
    private void requireMachine() throws IOException {
        if (machine != null
                && !machine.files().isEmpty()
                && System.nanoTime() - askedAt > ASK_MACHINE_EVERY.toNanos()) {
            machine.marks(machine.files().getFirst());
            askedAt = System.nanoTime();
        }
    }

    Set<String> names() {
        return drafts.keySet();
    }

    Map<String, String> since() {
        return since;
    }

    /** The images as of the moment. */
    List<Image> complete(Optional<DiskCopies> copies) throws IOException {
        for (String disk : since.keySet()) {
            try (ImageWriter writer = new ImageWriter(volume.images, drafts.get(disk), steps)) {
                LiveFile file = copies.orElseThrow(() -> new IOException("the machine has ended"))
                        .readChanges(disk, writer::put);
                drafts.put(disk, writer.finish(file.attributes(), file.size()));
            }
        }
        return List.copyOf(drafts.values());
    }

    /** Their snapshot is stored. */
    void stored(Snapshot snapshot) throws IOException {
        volume.endTracking();
        for (LiveFile file : atRest) {
            notes.writeEqual(file, snapshot);
        }
    }
}
