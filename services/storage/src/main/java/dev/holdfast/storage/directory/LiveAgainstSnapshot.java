package dev.holdfast.storage.directory;

import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.Workers;
import dev.holdfast.storage.capture.Capture;
import dev.holdfast.storage.capture.Comparison;
import dev.holdfast.storage.capture.Known;
import dev.holdfast.storage.capture.LiveInput;
import dev.holdfast.storage.capture.LiveTree;
import dev.holdfast.storage.capture.Scratch;
import dev.holdfast.storage.manifest.Entry;
import dev.holdfast.storage.manifest.Entry.Directory;
import dev.holdfast.storage.manifest.Entry.HardLink;
import dev.holdfast.storage.manifest.Entry.Pipe;
import dev.holdfast.storage.manifest.Entry.RegularFile;
import dev.holdfast.storage.manifest.Entry.SymbolicLink;
import dev.holdfast.storage.manifest.Form;
import dev.holdfast.storage.manifest.Reference;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.volume.Divergence;
import dev.holdfast.storage.volume.PauseLimit;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Says what a live volume that stands still holds beyond a snapshot; looks at every byte. */
final class LiveAgainstSnapshot {

    private final VolumeLayout layout;
    private final Stored stored;

    LiveAgainstSnapshot(VolumeLayout layout, Stored stored) {
        this.layout = layout;
        this.stored = stored;
    }

    Divergence compare(LiveTree live) throws IOException {
        Capture capture = capture(live);
        boolean same = capture.changes().isEmpty()
                && capture.unstable().isEmpty()
                && live.leftOut().summary() == null
                && hasFilesOf(live)
                && othersOf(live.others()).equals(othersOf(stored.manifest().entries()));
        return new Divergence(
                Optional.of(stored.manifest().snapshot().takenAt()), capture.changedBytes(), same);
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
            return filesOf(live).equals(filesOf(stored.manifest().entries()));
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
                    case HardLink link -> "";
                    case Pipe pipe -> "";
                })
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
    }
}
