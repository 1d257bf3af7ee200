package dev.holdfast.storage.directory;

import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.Names;
import dev.holdfast.host.file.Workers;
import dev.holdfast.storage.capture.Capture;
import dev.holdfast.storage.capture.ChangeNotes;
import dev.holdfast.storage.capture.Comparison;
import dev.holdfast.storage.capture.ImageScan;
import dev.holdfast.storage.capture.Known;
import dev.holdfast.storage.capture.LiveFile;
import dev.holdfast.storage.capture.LiveInput;
import dev.holdfast.storage.capture.LiveTree;
import dev.holdfast.storage.capture.Scratch;
import dev.holdfast.storage.image.ImageReader;
import dev.holdfast.storage.image.ImageStore;
import dev.holdfast.storage.manifest.BlockHashes;
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry;
import dev.holdfast.storage.manifest.Entry.Directory;
import dev.holdfast.storage.manifest.Entry.HardLink;
import dev.holdfast.storage.manifest.Entry.RegularFile;
import dev.holdfast.storage.manifest.Entry.SymbolicLink;
import dev.holdfast.storage.manifest.Form;
import dev.holdfast.storage.manifest.Reference;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.manifest.WrongContent;
import dev.holdfast.storage.volume.Divergence;
import dev.holdfast.storage.volume.PauseLimit;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what a live volume that stands still holds beyond a snapshot. Reads all but the noted images. */
final class LiveAgainstSnapshot {

    /** Beyond this, the rest of an image that differs counts as changed: a failover may be waiting. */
    private static final long MOST_COUNTED = 1L << 30;

    private static final class Differs extends IOException {
        private static final long serialVersionUID = 1;
    }

    private final VolumeLayout layout;
    private final ImageStore images;
    private final Stored stored;
    private final Reference reference;
    private final List<String> mirrored;

    /** @param mirrored files and folders that count as equal, if the snapshot has them: a mirror holds what was written to them */
    LiveAgainstSnapshot(VolumeLayout layout, ImageStore images, Stored stored, Set<String> mirrored) {
        this.reference = Reference.of(stored);
        this.mirrored = mirrored.stream()
                .map(path -> Names.of(path.getBytes(StandardCharsets.UTF_8)))
                .filter(path -> reference.entry(path).isPresent())
                .toList();
        this.images = images;
        this.layout = layout;
        this.stored = stored;
    }

    Divergence compare(LiveTree whole) throws IOException {
        LiveTree live = mirrored.isEmpty() ? whole : whole.without(this::isMirrored);
        long inImages = 0;
        for (Entry.Image image : stored.manifest().images()) {
            inImages += live.files().containsKey(image.path()) ? changedBytes(image, live.files().get(image.path())) : 0;
        }
        Set<String> apart = stored.manifest().images().stream().map(Entry::path).collect(Collectors.toCollection(HashSet::new));
        for (LiveFile file : live.files().values()) {
            // A disk that was added since may be too large for a capture.
            if (file.size() >= ImageWork.LARGE && Entry.Image.isName(file.path()) && reference.file(file.path()).isEmpty() && apart.add(file.path())) {
                inImages += changedBytes(Entry.Image.empty(file.path()), file);
            }
        }
        Capture capture = capture(live.without(apart));
        boolean same = inImages == 0
                && capture.changes().isEmpty()
                && capture.unstable().isEmpty()
                && live.leftOut().summary() == null
                && hasFilesOf(live)
                && hasOthersOf(live);
        return new Divergence(
                Optional.of(stored.manifest().snapshot().takenAt()), capture.changedBytes() + inImages, same);
    }

    private boolean isMirrored(String path) {
        return mirrored.stream().anyMatch(each -> path.equals(each) || path.startsWith(each + "/"));
    }

    private long changedBytes(Entry.Image image, LiveFile file) throws IOException {
        BitSet stale = new ChangeNotes(layout).read(image.path()).get(ImageWork.markOf(stored.manifest().snapshot()));
        long[] changed = {0};
        long[] read = {0};
        try (ImageReader reader = new ImageReader(images, image)) {
            new ImageScan(image, stale).read(layout.live(), file.size(), (block, bytes) -> {
                changed[0] += reader.holds(block, bytes) ? 0 : Blocks.BLOCK;
                read[0] += Blocks.BLOCK;
                if (changed[0] > 0 && read[0] > MOST_COUNTED) {
                    throw new Differs();
                }
            });
        } catch (Differs | WrongContent | FileSystemException uncounted) {
            // What cannot be read is not known to be the same.
            return changed[0] + Math.max(Blocks.BLOCK, image.dataBytes() - read[0]);
        }
        return file.size() == image.size() ? changed[0] : Math.max(1, changed[0]);
    }

    private Capture capture(LiveTree live) throws IOException {
        Durable.createDirectory(layout.partial());
        Path file = layout.partial("divergence");
        try (Workers workers = Workers.computing();
                Scratch scratch = new Scratch(file)) {
            return new Comparison(
                            path -> LiveInput.open(layout.live(), path), reference, scratch, PauseLimit.none())
                    .capture(live, Known.unchanged(Map.of()), workers);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** Whether the snapshot has exactly these names of files, with the same links among them. */
    private boolean hasFilesOf(LiveTree live) {
        boolean isComplete = stored.manifest().form() == Form.COMPLETE;
        long names = stored.manifest().entries().stream()
                .filter(entry -> isFile(entry) || entry instanceof HardLink)
                .filter(entry -> !isComplete || !isMirrored(entry.path()))
                .count();
        return names == live.files().size() + live.links().size()
                && live.files().keySet().stream().allMatch(path -> reference.entry(path).filter(LiveAgainstSnapshot::isFile).isPresent())
                && live.links().entrySet().stream().allMatch(link -> hasLink(link.getKey(), link.getValue(), isComplete));
    }

    private static boolean isFile(Entry entry) {
        return entry instanceof RegularFile || entry instanceof Entry.Image;
    }

    private boolean hasLink(String path, String file, boolean isComplete) {
        if (isComplete) {
            return !isMirrored(path) && reference.entry(path).equals(Optional.of(new HardLink(path, file)));
        }
        // Each name is a file of its own there.
        Optional<BlockHashes> hashes = reference.file(path).map(RegularFile::hashes);
        return hashes.isPresent() && hashes.equals(reference.file(file).map(RegularFile::hashes));
    }

    private boolean hasOthersOf(LiveTree live) {
        return othersOf(live.others()).count() == othersOf(stored.manifest().entries()).count()
                && othersOf(live.others()).allMatch(entry -> reference.entry(entry.path()).filter(found -> isSame(entry, found)).isPresent());
    }

    /** Directories and symbolic links. Pipes hold nothing. */
    private static Stream<Entry> othersOf(List<Entry> entries) {
        return entries.stream().filter(entry -> entry instanceof Directory || entry instanceof SymbolicLink);
    }

    /** Without what a mere look at them may change. */
    private static boolean isSame(Entry live, Entry found) {
        return live instanceof SymbolicLink link
                ? found instanceof SymbolicLink other && link.target().equals(other.target())
                : found instanceof Directory;
    }
}
