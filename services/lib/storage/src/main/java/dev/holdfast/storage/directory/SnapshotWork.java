package dev.holdfast.storage.directory;

import dev.holdfast.core.volume.Snapshot;
import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.host.file.Names;
import dev.holdfast.host.file.Workers;
import dev.holdfast.storage.capture.Batches;
import dev.holdfast.storage.capture.Capture;
import dev.holdfast.storage.capture.Comparison;
import dev.holdfast.storage.capture.DiskCopies;
import dev.holdfast.storage.capture.Known;
import dev.holdfast.storage.capture.LeftOut;
import dev.holdfast.storage.capture.LiveFile;
import dev.holdfast.storage.capture.LiveFileCodec;
import dev.holdfast.storage.capture.LiveInput;
import dev.holdfast.storage.capture.LiveTree;
import dev.holdfast.storage.capture.PausedCapture;
import dev.holdfast.storage.capture.Scratch;
import dev.holdfast.storage.image.ImageDelta;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry;
import dev.holdfast.storage.manifest.EntryRules;
import dev.holdfast.storage.manifest.Form;
import dev.holdfast.storage.manifest.InvalidManifest;
import dev.holdfast.storage.manifest.Manifest;
import dev.holdfast.storage.manifest.PartTree;
import dev.holdfast.storage.manifest.Reference;
import dev.holdfast.storage.manifest.SnapshotName;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.spill.Spill;
import dev.holdfast.storage.spill.SpillMap;
import dev.holdfast.storage.volume.Failure;
import dev.holdfast.storage.volume.PauseFailed;
import dev.holdfast.storage.volume.PauseLimit;
import dev.holdfast.storage.volume.PauseTooLong;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.SnapshotOutcome.Dropped;
import dev.holdfast.storage.volume.SnapshotOutcome.Reason;
import dev.holdfast.storage.volume.SnapshotOutcome.Taken;
import dev.holdfast.storage.volume.SnapshotRequest;
import dev.holdfast.storage.volume.Steps;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;

/**
 * Takes one snapshot.
 *
 * <p>What keeps the pause short: the running guest's files are compared with the last snapshot before it, again and again
 * until few are written between two looks. In the pause only files whose timestamps moved since are read; of the others it
 * is known which blocks differ. Where much differs in files that never rest, a draft is made from what was read (torn, and
 * never more than a draft), so that little has to be copied in the pause. Hashing, linking and syncing come after it. On a
 * file system with reflinks changed files are cloned in the pause and compared after. Elsewhere a virtual machine copies its own
 * disks, and does not stand still for them.
 *
 * <p>Timestamps are trusted under three conditions. The file was synced before they were read: then a later write
 * through a memory map must fault and moves them. They were not fresh then ({@link LiveFile#quietAt}). And it is not on a
 * tmpfs, which does not notice writes through a memory map.
 */
final class SnapshotWork {

    /** More than this to copy in the pause is worth a draft and another look. */
    private static final long WORTH_A_DRAFT = 4L * 1024 * 1024;

    /** As much as this is read in the pause without anybody noticing. */
    private static final long SOON_READ = 16L * 1024 * 1024;

    /** Opening or cloning a file takes about as long as reading this much. */
    private static final long COST_OF_A_FILE = 32L * 1024;

    private static final int MOST_DRAFTS = 3;
    private static final int MOST_NAMED = 3;

    private final VolumeLayout layout;
    private final SnapshotRequest request;
    private final Form form;
    private final Reference base;
    private final Snapshot newest;
    private final boolean reflink;
    private final boolean first;
    private final long mostData;
    private final Steps steps;
    private final ImageWork images;
    private final Function<Manifest, List<ImageDelta>> deltas;
    private final Path work;
    /** Parts of drafts live on in the snapshot as links, so they are synced with it. */
    private final PendingSync unsynced;
    private Reference reference;
    private Known known;
    private LiveTree pausedTree;
    private Map<String, LiveFile> quiet = Map.of();
    private Scratch scratch;
    private Optional<DiskCopies> disks = Optional.empty();
    private int scratches;
    private int drafts;
    private Duration paused = Duration.ZERO;

    /**
     * @param form what the snapshot is to keep
     * @param base the newest snapshot here, to build on
     * @param images drafted already
     * @param mostData a volume with more of it is not copied
     */
    SnapshotWork(
            GuestVolume volume,
            SnapshotRequest request,
            Form form,
            Optional<Stored> base,
            ImageWork images,
            boolean reflink,
            long mostData,
            Steps steps)
            throws IOException {
        this.layout = volume.layout;
        this.images = images;
        Optional<Stored> usable = base.isPresent() && volume.hasSoundIndexes(base.get().manifest().images()) ? base : Optional.empty();
        this.deltas = manifest -> ImageDelta.of(volume.images, usable, manifest);
        this.request = request;
        this.form = form;
        this.base = base.map(Reference::of).orElse(Reference.NOTHING);
        this.newest = base.map(stored -> stored.manifest().snapshot()).orElse(null);
        this.reference = this.base;
        this.known = Known.unchanged(volume.known(newest == null ? "" : newest.id()));
        this.reflink = reflink && images.since().isEmpty();
        this.first = !volume.hasTakenSnapshot();
        this.mostData = mostData;
        this.steps = steps;
        this.work = layout.partial("snapshot");
        this.unsynced = new PendingSync(work);
    }

    SnapshotOutcome take() {
        try (Workers workers = Workers.computing()) {
            FileTree.delete(work);
            Durable.createDirectory(layout.partial());
            Durable.createDirectory(work);
            scratch = nextScratch();
            disks = DiskCopies.of(layout, reflink ? null : request.disks(), newest, images.since());
            readAhead(workers);
            return takePaused(workers);
        } catch (PauseTooLong e) {
            return dropped(Reason.PAUSE_TOO_LONG, e);
        } catch (PauseFailed e) {
            return dropped(e.reason(), e);
        } catch (InvalidManifest e) {
            return dropped(Reason.UNSUITABLE, e);
        } catch (IOException | UncheckedIOException failed) {
            IOException e = failed instanceof IOException checked ? checked : (IOException) failed.getCause();
            return dropped(Failure.isNoSpace(e, layout.folder()) ? Reason.NO_SPACE : Reason.IO, e);
        } finally {
            disks.ifPresent(DiskCopies::close);
            closeScratch();
            deleteWork();
        }
    }

    /** After a snapshot was taken: the live files that are as in it, for the next one. */
    Map<String, LiveFile> known(Spill lasting) {
        SpillMap<LiveFile> still = LiveFileCodec.newMap(lasting);
        quiet.forEach((path, file) -> {
            if (file.equals(pausedTree.files().get(path))) {
                still.add(path, file);
            }
        });
        return still;
    }

    private Dropped dropped(Reason reason, IOException cause) {
        return new Dropped(reason, paused, Failure.describe(cause));
    }

    private void closeScratch() {
        try {
            if (scratch != null) {
                scratch.close();
            }
        } catch (IOException e) {
            // Nobody needs what is in it.
        }
    }

    private void deleteWork() {
        try {
            FileTree.delete(work);
        } catch (IOException e) {
            // The next snapshot deletes it first, and fails with the reason if it cannot.
        }
    }

    /** Reads while the guest runs, until little is left for the pause or it does not become less. */
    private void readAhead(Workers workers) throws IOException {
        reference.prepare();
        LiveTree tree = syncedTree();
        if (first && !reflink && unread(tree) <= SOON_READ) {
            warmUp(tree, workers);
        }
        long before = Long.MAX_VALUE;
        for (long left = unread(tree); left > SOON_READ && left <= before / 2; left = unread(tree)) {
            Capture capture = new Comparison(path -> LiveInput.open(layout.live(), path), reference, scratch, PauseLimit.none())
                    .capture(reflink ? withoutLargeFiles(tree) : tree, known, workers);
            known = new Known(capture.stable(quiet), capture.changes());
            tree = syncedTree();
            if (!reflink && disks.isEmpty() && restless(capture, tree) > WORTH_A_DRAFT && drafts < MOST_DRAFTS) {
                draft(capture);
            }
            before = left;
        }
    }

    /**
     * A new process must load and compile the comparison, which would lengthen the pause even for a small volume. What this copies is
     * discarded, so the snapshot needs no more room.
     */
    private void warmUp(LiveTree tree, Workers workers) throws IOException {
        new Comparison(path -> LiveInput.open(layout.live(), path), reference, scratch, PauseLimit.none()).capture(tree, known, workers);
        scratch.close();
        scratch = nextScratch();
    }

    /** The pause clones those at little cost. Reading one that keeps changing would fill the scratch file in each round. */
    private LiveTree withoutLargeFiles(LiveTree tree) {
        return tree.without(path -> {
            LiveFile file = tree.files().get(path);
            return file.size() > Blocks.PART && !known.holds(file);
        });
    }

    /** The work that is left for the pause, in bytes to read. */
    private long unread(LiveTree tree) {
        return tree.files().values().stream()
                .filter(file -> !known.holds(file))
                .mapToLong(file -> COST_OF_A_FILE + (reflink ? 0 : file.size()))
                .sum();
    }

    /** Changed bytes in files that have been written since. */
    private long restless(Capture capture, LiveTree since) {
        return since.files().values().stream()
                .filter(file -> !known.holds(file))
                .mapToLong(file -> capture.changedBytes(file.path()))
                .sum();
    }

    private void draft(Capture capture) throws IOException {
        drafts++;
        PartTree drafted = new PartTree(work.resolve("draft-" + drafts));
        Manifest manifest = manifest(Duration.ZERO, capture.entries(form, reference));
        build(drafted, manifest, capture);
        reference = new Reference(drafted, manifest.entries());
        reference.prepare();
        known = Known.unchanged(known.files());
        scratch.close();
        scratch = nextScratch();
    }

    /** The live tree, with every file that is not known synced before it was described; notes the quiet ones. */
    private LiveTree syncedTree() throws IOException {
        LiveTree all = LiveTree.read(layout.live(), form, known.files(), PauseLimit.none(), mostData, images.names());
        LiveTree tree = disks.isPresent() ? disks.get().without(all) : all;
        boolean timesTell = !Files.getFileStore(layout.live()).type().equals("tmpfs");
        SpillMap<LiveFile> files = LiveFileCodec.newMap();
        SpillMap<LiveFile> quietFiles = LiveFileCodec.newMap();
        List<Synced> batch = new ArrayList<>();
        Runnable keepInOrder = () -> {
            for (Synced each : batch) {
                if (each.file != null) {
                    files.add(each.file.path(), each.file);
                }
                if (each.isQuiet) {
                    quietFiles.add(each.file.path(), each.file);
                }
            }
            batch.clear();
        };
        try (Workers workers = Workers.waiting()) {
            Batches syncs = new Batches(workers, keepInOrder);
            for (LiveFile file : tree.files().values()) {
                Synced synced = new Synced();
                batch.add(synced);
                if (known.holds(file)) {
                    synced.file = file;
                    synced.isQuiet = true;
                    syncs.skip(file);
                } else {
                    syncs.add(file, () -> describeSynced(file, synced, tree.leftOut(), timesTell));
                }
            }
            syncs.finish();
        }
        quiet = quietFiles;
        return new LiveTree(tree.others(), files, tree.links(), tree.leftOut());
    }

    /** The file is null if it could not be opened. */
    private static final class Synced {
        private LiveFile file;
        private boolean isQuiet;
    }

    private Void describeSynced(LiveFile found, Synced synced, LeftOut leftOut, boolean timesTell) throws IOException {
        try (LiveInput live = LiveInput.open(layout.live(), found.path())) {
            Instant before = Instant.now();
            live.sync();
            synced.file = live.describe(found);
            synced.isQuiet = timesTell && synced.file.quietAt(before);
        } catch (NoSuchFileException vanished) {
            // A running guest deletes files; the pause has the last word.
        } catch (AccessDeniedException denied) {
            leftOut.add(found.path(), denied.getReason());
        }
        return null;
    }

    private SnapshotOutcome takePaused(Workers workers) throws IOException {
        // Read before the guest stands still: what it wrote until then is in the snapshot, perhaps a little more.
        Duration takenAt = request.witnessClock().get();
        Capture capture = capture(workers);
        steps.reached(Steps.Step.GUEST_RESUMED);
        List<Entry> entries = capture.entries(form, reference);
        entries.addAll(images.complete(disks));
        String leftOut = capture.tree().leftOut().summary();
        EntryRules.check(form, entries);
        Manifest manifest = manifest(takenAt, entries);
        Path complete = Durable.createDirectory(work.resolve("complete"));
        build(new PartTree(complete.resolve("tree")), manifest, capture);
        Stored.complete(complete, layout.snapshots(), manifest, steps);
        images.stored(manifest.snapshot());
        long changed = new MissingBlocks(base, manifest).bytes() + ImageDelta.size(deltas.apply(manifest)).dataBytes();
        pausedTree = capture.tree();
        return new Taken(manifest.summary(), paused, OptionalLong.of(changed), leftOut);
    }

    private Capture capture(Workers workers) throws IOException {
        PausedCapture capture =
                new PausedCapture(layout.live(), work.resolve("clones"), reference, form, known, images.names(), workers, steps);
        try {
            Capture captured;
            if (disks.isPresent()) {
                disks.get().prepare(LiveTree.read(layout.live(), form, known.files(), PauseLimit.none()), base);
                captured = capture.compareBeside(disks.get(), request, scratch);
            } else if (reflink) {
                captured = capture.cloneThenCompare(request.pause(), request.maxPause(), scratch);
            } else {
                captured = capture.compare(request.pause(), request.maxPause(), scratch);
            }
            if (!captured.unstable().isEmpty()) {
                throw new PauseFailed(
                        Reason.PAUSE_BROKEN, readable(captured.unstable()) + " changed while the guest should have been paused");
            }
            return captured;
        } finally {
            paused = capture.paused();
        }
    }

    private static List<String> readable(Set<String> paths) {
        return paths.stream().limit(MOST_NAMED).sorted().map(Names::readable).toList();
    }

    private Manifest manifest(Duration takenAt, List<Entry> entries) {
        long epoch = request.epoch();
        long sequence = request.sequence();
        String id = SnapshotName.derive(request.guest(), epoch, sequence, form, entries);
        Snapshot snapshot =
                new Snapshot(id, epoch, sequence, takenAt, request.owner(), request.ownerIncarnation());
        return new Manifest(request.guest(), snapshot, form, entries);
    }

    private void build(PartTree target, Manifest manifest, Capture capture) throws IOException {
        TreeBuilder builder = new TreeBuilder(target, reference, capture, steps, unsynced);
        builder.build(manifest.entries());
        boolean draft = target.root().getParent().equals(work);
        if (!draft) {
            builder.sync();
        }
    }

    private Scratch nextScratch() throws IOException {
        // The one before is not needed any more, and may be as large as the volume.
        Files.deleteIfExists(work.resolve("scratch-" + scratches));
        scratches++;
        return new Scratch(work.resolve("scratch-" + scratches));
    }
}
