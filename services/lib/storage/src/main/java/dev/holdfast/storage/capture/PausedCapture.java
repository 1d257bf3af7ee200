package dev.holdfast.storage.capture;

import dev.holdfast.host.file.Names;
import dev.holdfast.host.file.Workers;
import dev.holdfast.storage.manifest.EntryRules;
import dev.holdfast.storage.manifest.Form;
import dev.holdfast.storage.manifest.Reference;
import dev.holdfast.storage.spill.Codec;
import dev.holdfast.storage.spill.SpillMap;
import dev.holdfast.storage.volume.Pause;
import dev.holdfast.storage.volume.PauseFailed;
import dev.holdfast.storage.volume.PauseLimit;
import dev.holdfast.storage.volume.SnapshotOutcome;
import dev.holdfast.storage.volume.SnapshotRequest;
import dev.holdfast.storage.volume.StandStill;
import dev.holdfast.storage.volume.Steps;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The part of a snapshot during which the guest stands still. */
public final class PausedCapture {

    private final Path live;
    private final Path clones;
    private final Reference reference;
    private final Form form;
    private final Known known;
    private final Set<String> images;
    private final Workers workers;
    private final StandStill standStill;

    /**
     * @param clones directory for reflinks, made if needed
     * @param form what the snapshot is to keep
     */
    public PausedCapture(
            Path live,
            Path clones,
            Reference reference,
            Form form,
            Known known,
            Set<String> images,
            Workers workers,
            Steps steps) {
        this.live = live;
        this.clones = clones;
        this.reference = reference;
        this.form = form;
        this.known = known;
        this.images = images;
        this.workers = workers;
        this.standStill = new StandStill(steps);
    }

    /** How long the guest stood still, from the request until it ran again. */
    public Duration paused() {
        return standStill.lasted();
    }

    /** Compares while the guest stands still. */
    public Capture compare(Pause pause, Duration maxPause, Scratch scratch) throws IOException {
        try (UnchangedFiles unchanged = UnchangedFiles.of(known, this::needsNoReading, workers)) {
            Capture changed = standStill.read(pause, maxPause, limit -> new Comparison(
                            path -> LiveInput.open(live, path), reference, scratch, limit)
                    .capture(LiveTree.read(live, form, known.files(), limit, images, unchanged), known, workers));
            return unchanged.addTo(changed);
        }
    }

    private boolean needsNoReading(LiveFile file) {
        String path = file.path();
        return !images.contains(path)
                && EntryRules.whyUnsuitable(form, path).isEmpty()
                && (known.changes(path).isPresent() || reference.file(path).isPresent());
    }

    private LiveTree names(PauseLimit limit) throws IOException {
        return LiveTree.read(live, form, known.files(), limit, Long.MAX_VALUE, images);
    }

    /**
     * Has a machine copy its disks while it runs, and compares the other files. It stands still only if one of those was
     * written since it was last read.
     */
    public Capture compareBeside(DiskCopies disks, SnapshotRequest request, Scratch scratch) throws IOException {
        List<LiveFile> before = new ArrayList<>();
        Capture others = standStill.read(request.pause(), request.maxPause(), () -> {
            before.addAll(firmwareState(names(PauseLimit.none())));
            disks.begin(request);
            LiveTree tree = names(PauseLimit.none());
            boolean allKnown = disks.without(tree).files().values().stream().allMatch(known::holds);
            return allKnown ? compareOthers(disks, tree, scratch, PauseLimit.none()) : null;
        }, limit -> compareOthers(disks, names(limit), scratch, limit));
        if (!before.equals(firmwareState(others.tree()))) {
            throw new PauseFailed(SnapshotOutcome.Reason.PAUSE_BROKEN, "the TPM or the UEFI variables changed after the disks' moment");
        }
        return disks.addTo(others, reference);
    }

    /** It must be of the same moment as the disks: a TPM's counters and sealed keys belong to what is on them. */
    private static List<LiveFile> firmwareState(LiveTree tree) {
        return tree.files().values().stream().filter(file -> file.path().startsWith("tpm/") || file.path().startsWith("uefi-")).toList();
    }

    private Capture compareOthers(DiskCopies disks, LiveTree tree, Scratch scratch, PauseLimit limit) throws IOException {
        Capture others = new Comparison(path -> LiveInput.open(live, path), reference, scratch, limit)
                .capture(disks.without(tree), known, workers);
        return new Capture(tree, others.changes(), others.unstable(), scratch);
    }

    /** Clones what may have changed while the guest stands still, and compares the clones after. */
    public Capture cloneThenCompare(Pause pause, Duration maxPause, Scratch scratch) throws IOException {
        Files.createDirectory(clones);
        Map<String, String> clonesByPath = new SpillMap<>(Codec.TEXT);
        LiveTree tree;
        try (UnchangedFiles unchanged = UnchangedFiles.of(known, this::needsNoReading, workers)) {
            tree = unchanged.addTo(standStill.<LiveTree>read(pause, maxPause, limit -> {
                LiveTree names = LiveTree.read(live, form, known.files(), limit, images, unchanged);
                for (LiveFile file : names.files().values()) {
                    limit.check();
                    if (!known.holds(file)) {
                        cloneFile(file.path(), Integer.toString(clonesByPath.size()), clonesByPath, names.leftOut());
                    }
                }
                return names;
            }));
        }
        return new Comparison(path -> openClone(path, clonesByPath), reference, scratch, PauseLimit.none())
                .capture(tree, known, workers);
    }

    private void cloneFile(String path, String clone, Map<String, String> clonesByPath, LeftOut leftOut)
            throws IOException {
        try (LiveInput source = LiveInput.open(live, path)) {
            if (!Reflink.cloneFile(source, clones.resolve(clone))) {
                throw new IOException(
                        "'" + Names.readable(path) + "' could not be cloned on a file system that can clone");
            }
            clonesByPath.put(path, clone);
        } catch (AccessDeniedException denied) {
            leftOut.add(path, denied.getReason());
        }
    }

    private LiveInput openClone(String path, Map<String, String> clonesByPath) throws IOException {
        String clone = clonesByPath.get(path);
        if (clone == null) {
            throw new NoSuchFileException(Names.readable(path));
        }
        return LiveInput.open(clones, clone);
    }
}
