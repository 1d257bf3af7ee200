package dev.holdfast.storage.directory;

import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import dev.holdfast.storage.manifest.SnapshotName;
import dev.holdfast.storage.manifest.Stored;
import dev.holdfast.storage.volume.StoredSnapshot;
import dev.holdfast.storage.volume.VolumeLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The complete snapshots of one guest on this node, taken here or received. */
final class SnapshotStore {

    private final VolumeLayout layout;
    private final Map<String, StoredSnapshot> summaries = new ConcurrentHashMap<>();

    SnapshotStore(VolumeLayout layout) {
        this.layout = layout;
    }

    /** Oldest first. A snapshot whose manifest is damaged is not complete and not listed. */
    List<StoredSnapshot> list(Path home) throws IOException {
        List<StoredSnapshot> found = new ArrayList<>();
        if (Files.isDirectory(home)) {
            FileTree.children(home).forEach(folder -> summary(folder).ifPresent(found::add));
        }
        found.sort(null);
        return found;
    }

    List<StoredSnapshot> all() throws IOException {
        return Stream.concat(list(layout.snapshots()).stream(), list(layout.replicas()).stream())
                .sorted()
                .distinct()
                .toList();
    }

    Optional<StoredSnapshot> newest() throws IOException {
        List<StoredSnapshot> all = all();
        // Another process may have deleted them.
        summaries.values().retainAll(all);
        return all.isEmpty() ? Optional.empty() : Optional.of(all.getLast());
    }

    Optional<Stored> find(String id) {
        return SnapshotName.isValid(id) ? folder(id).flatMap(SnapshotStore::open) : Optional.empty();
    }

    /** Reads its manifest again. */
    Optional<StoredSnapshot> findSummary(String id) {
        return SnapshotName.isValid(id) ? folder(id).flatMap(SnapshotStore::readSummary) : Optional.empty();
    }

    private static Optional<StoredSnapshot> readSummary(Path folder) {
        try {
            return open(folder).map(stored -> stored.manifest().summary());
        } catch (UncheckedIOException deletedMeanwhile) {
            return Optional.empty();
        }
    }

    /** Where it lies, if it is complete. A manifest that was listed before is not read again. */
    Optional<Path> place(String id) {
        return SnapshotName.isValid(id) ? folder(id).filter(folder -> summary(folder).isPresent()) : Optional.empty();
    }

    /** Complete or not. */
    boolean exists(String id) {
        return folder(id).isPresent();
    }

    boolean isTakenAndUnreadable(String id) {
        Path home = layout.snapshots();
        return SnapshotName.isValid(id) && Files.isDirectory(home.resolve(id)) && summary(home.resolve(id)).isEmpty();
    }

    /** Of the snapshots that were taken here under that epoch, readable or not; 0 if there is none. */
    long lastSequenceTaken(long epoch) throws IOException {
        if (!Files.isDirectory(layout.snapshots())) {
            return 0;
        }
        return FileTree.children(layout.snapshots()).stream()
                .map(folder -> folder.getFileName().toString())
                .filter(id -> SnapshotName.isValid(id) && id.startsWith(epoch + "-"))
                .mapToLong(id -> Long.parseLong(id.split("-")[1]))
                .max()
                .orElse(0);
    }

    /** Its manifest is read again before it is listed. */
    void forget(String id) {
        summaries.remove(id);
    }

    /** Taken out of sight in one step, so that a half-deleted snapshot never looks complete. */
    void delete(String id) throws IOException {
        Path folder = folder(id).orElseThrow();
        Path trash = Durable.createDirectory(layout.partial()).resolve("trash-" + id);
        FileTree.delete(trash);
        Durable.rename(folder, trash);
        summaries.remove(id);
        FileTree.delete(trash);
    }

    private Optional<Path> folder(String id) {
        return Stream.of(layout.snapshots(), layout.replicas())
                .map(home -> home.resolve(id))
                .filter(Files::isDirectory)
                .findFirst();
    }

    Optional<StoredSnapshot> summary(Path folder) {
        StoredSnapshot summary = summaries.get(folder.getFileName().toString());
        if (summary != null) {
            return Optional.of(summary);
        }
        Optional<StoredSnapshot> read = readSummary(folder);
        read.ifPresent(found -> summaries.put(found.id(), found));
        return read;
    }

    private static Optional<Stored> open(Path folder) {
        try {
            return Optional.of(Stored.open(folder));
        } catch (IOException notComplete) {
            return Optional.empty();
        }
    }
}
