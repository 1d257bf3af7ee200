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
import dev.holdfast.storage.manifest.Blocks;
import dev.holdfast.storage.manifest.Entry;
import dev.holdfast.storage.manifest.Entry.Directory;
import dev.holdfast.storage.manifest.Entry.HardLink;
import dev.holdfast.storage.manifest.Entry.Pipe;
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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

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
    private final List<String> mirrored;

    /** @param mirrored files and folders that count as equal, if the snapshot has them: a mirror holds what was written to them */
    LiveAgainstSnapshot(VolumeLayout layout, ImageStore images, Stored stored, Set<String> mirrored) {
        this.mirrored = mirrored.stream()
                .map(path -> Names.of(path.getBytes(StandardCharsets.UTF_8)))
                .filter(path -> stored.manifest().entries().stream().anyMatch(entry -> entry.path().equals(path)))
                .toList();
        this.images = images;
        this.layout = layout;
        this.stored = stored;
    }

    Divergence compare(LiveTree whole) throws IOException {
        LiveTree live = whole.without(whole.files().keySet().stream().filter(this::isMirrored).collect(Collectors.toSet()));
        long inImages = 0;
        for (Entry.Image image : stored.manifest().images()) {
            inImages += live.files().containsKey(image.path()) ? changedBytes(image, live.files().get(image.path())) : 0;
        }
        Set<String> apart = stored.manifest().images().stream().map(Entry::path).collect(Collectors.toCollection(HashSet::new));
        Set<String> compared = stored.manifest().filesByPath().keySet();
        for (LiveFile file : live.files().values()) {
            // A disk that was added since may be too large for a capture.
            if (file.size() >= ImageWork.LARGE && Entry.Image.isName(file.path()) && !compared.contains(file.path()) && apart.add(file.path())) {
                inImages += changedBytes(Entry.Image.empty(file.path()), file);
            }
        }
        Capture capture = capture(live.without(apart));
        boolean same = inImages == 0
                && capture.changes().isEmpty()
                && capture.unstable().isEmpty()
                && live.leftOut().summary() == null
                && hasFilesOf(live)
                && othersOf(live.others()).equals(othersOf(stored.manifest().entries()));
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
                            path -> LiveInput.open(layout.live(), path), Reference.of(stored), scratch, PauseLimit.none())
                    .capture(live, Known.unchanged(Map.of()), workers);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private boolean hasFilesOf(LiveTree live) {
        if (stored.manifest().form() == Form.COMPLETE) {
            return filesOf(live).equals(filesOf(stored.manifest().entries().stream().filter(entry -> !isMirrored(entry.path())).toList()));
        }
        // Each name is a file of its own there.
        Map<String, RegularFile> files = stored.manifest().filesByPath();
        return files.keySet().equals(filesOf(live).keySet())
                && live.links().entrySet().stream().allMatch(link -> files.get(link.getKey())
                        .hashes()
                        .equals(files.get(link.getValue()).hashes()));
    }

    /** Each name of a file with that under which its content is compared. */
    private static Map<String, String> filesOf(LiveTree live) {
        Map<String, String> files = new HashMap<>(live.links());
        live.files().keySet().forEach(path -> files.put(path, path));
        return files;
    }

    private static Map<String, String> filesOf(List<Entry> entries) {
        Map<String, String> files = new HashMap<>();
        for (Entry entry : entries) {
            switch (entry) {
                case RegularFile file -> files.put(file.path(), file.path());
                case Entry.Image image -> files.put(image.path(), image.path());
                case HardLink link -> files.put(link.path(), link.file());
                case Directory directory -> { }
                case SymbolicLink link -> { }
                case Pipe pipe -> { }
            }
        }
        return files;
    }

    /** Directories and symbolic links, without what a mere look at them may change. Pipes hold nothing. */
    private static Set<String> othersOf(List<Entry> entries) {
        return entries.stream()
                .map(entry -> switch (entry) {
                    case Directory directory -> "d" + directory.path();
                    case SymbolicLink link -> "l" + link.path() + "\0" + link.target();
                    case RegularFile file -> "";
                    case Entry.Image image -> "";
                    case HardLink link -> "";
                    case Pipe pipe -> "";
                })
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
    }
}
