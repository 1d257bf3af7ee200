package dev.holdfast.backup.archive;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.restic.Repository;
import dev.holdfast.storage.manifest.ManifestFile.Counts;
import dev.holdfast.storage.volume.ReadableSnapshot.Layout;
import dev.holdfast.storage.volume.SnapshotDamaged;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a snapshot really holds, counted from its listing. No data is read. */
final class Survey {

    /** A folder that the listing is in, and the links seen there. */
    private record Folder(String prefix, Set<String> links) {}

    private final Deque<Folder> inside = new ArrayDeque<>(List.of(new Folder("/", new HashSet<>())));
    private long descriptionBytes = -1;
    private long names;
    private long files;
    private long bytes;
    private String twice;

    static Survey of(Repository repository, String id) throws BackupException, InterruptedException {
        Survey survey = new Survey();
        Node.list(repository, id, List.of(), survey::add);
        return survey;
    }

    void add(Node node) {
        while (inside.size() > 1 && !node.path().startsWith(inside.peek().prefix())) {
            inside.pop();
        }
        if (node.isLink()) {
            inside.peek().links().add(node.path());
        } else if (inside.peek().links().contains(node.path())) {
            twice = node.path();
        }
        if (node.isFolder()) {
            inside.push(new Folder(node.path() + "/", new HashSet<>()));
        }
        if (node.path().startsWith("/" + Description.VOLUME + "/")) {
            count(node);
        } else if (node.isFile() && node.path().equals("/" + Description.FILE)) {
            descriptionBytes = Math.max(descriptionBytes, node.bytes());
        }
    }

    private void count(Node node) {
        if (node.isFile()) {
            files++;
            bytes += node.bytes();
        }
        if (node.isFile() || node.isFolder() || node.isLink()) {
            names++;
        }
    }

    /** restic 0.14 would write a file through a link of the same name, to anywhere. No file system has such a pair. */
    void requireSafe() throws SnapshotDamaged {
        if (twice != null) {
            throw new SnapshotDamaged("'" + twice + "' is both a link and something else");
        }
        if (descriptionBytes > Description.MOST_BYTES) {
            throw new SnapshotDamaged(Description.FILE + " is larger than " + Description.MOST_BYTES + " bytes");
        }
    }

    boolean hasDescription() {
        return descriptionBytes >= 0;
    }

    /** How it differs from what its description says; empty if it does not. */
    Optional<String> difference(Description description) {
        Counts wanted = description.counts();
        if (files != wanted.storedFiles() || bytes != wanted.storedBytes()) {
            return Optional.of("it has %d files with %d bytes, not %d with %d"
                    .formatted(files, bytes, wanted.storedFiles(), wanted.storedBytes()));
        }
        return description.layout() == Layout.FILES && names != wanted.names()
                ? Optional.of("it has " + names + " names, not " + wanted.names())
                : Optional.empty();
    }
}
