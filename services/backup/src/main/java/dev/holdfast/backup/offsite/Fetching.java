package dev.holdfast.backup.offsite;

import dev.holdfast.backup.Progress;
import dev.holdfast.backup.offsite.CopyStore.Stored;
import dev.holdfast.backup.remote.CopyNote;
import dev.holdfast.backup.remote.CopyPlace;
import dev.holdfast.backup.thin.Ownership;
import dev.holdfast.host.file.AtomicFile;
import dev.holdfast.host.file.Durable;
import dev.holdfast.host.file.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Fetches one copy into a folder, which is then as the target's was. It changes nothing in the store, and can be repeated. */
public record Fetching(CopyPlace place, Path folder, Progress progress, Consumer<String> news) {

    /** It names the manifest, so that a second fetch mixes no other copy in. */
    public static final String INCOMPLETE = "INCOMPLETE-FETCH";

    private static final Set<String> HARMLESS = Set.of("lost+found", "_space", CopyNote.FOLDER);

    /**
     * What was fetched.
     *
     * @param missing files of which the store has no sound version
     */
    public record Result(Manifest.Summary copy, List<String> missing) {}

    /** Takes the newest copy that was finished before that time. */
    public Result run(Instant before) throws IOException {
        return run(before, null);
    }

    /** @param sha256 of the copy's manifest; null for the newest copy */
    public Result run(Instant before, String sha256) throws IOException {
        try (CopyStore store = CopyStore.of(place, news)) {
            progress.at("listing the copy", 0, 0);
            Manifest manifest = choose(store, before, sha256);
            begin(manifest);
            Map<String, Stored> oldest = ObjectVersions.oldest(store, manifest.files());
            AtomicLong done = new AtomicLong();
            List<Optional<String>> missing = Parallel.map(manifest.files(), file -> {
                boolean isThere = fetch(store, file, oldest.get(file.path()));
                progress.at(
                        "fetching",
                        done.addAndGet(file.size()),
                        manifest.summary().bytes());
                return isThere ? Optional.empty() : Optional.of(file.path());
            });
            Result result = new Result(
                    manifest.summary(),
                    missing.stream().flatMap(Optional::stream).toList());
            end(manifest, result.missing().isEmpty());
            return result;
        }
    }

    private Manifest choose(CopyStore store, Instant before, String sha256) throws IOException {
        Manifests manifests = new Manifests(store, place.limits().files(), news);
        Manifest manifest = (sha256 == null ? manifests.newest(before) : manifests.withSha256(sha256, before))
                .orElseThrow(() -> new IOException(place + " has no copy"
                        + (sha256 == null ? "" : " with the SHA-256 " + sha256)
                        + (before.equals(Instant.MAX) ? "" : " from before " + before)
                        + ". List them with: holdfast backup copy list"));
        if (sha256 == null && !place.isFolder()) {
            manifests.warnOfTwins(manifest.stored());
            news.accept(
                    "Warning: this copy was chosen by its time, which an intruder with the key can forge on some servers."
                            + " Its SHA-256 is " + manifest.summary().sha256()
                            + ". After an attack, compare that with the one that the run printed, or fetch with --sha256.");
        }
        return manifest;
    }

    private void begin(Manifest manifest) throws IOException {
        Path mark = folder.resolve(INCOMPLETE);
        String text = manifest.stored().id() + "\n";
        if (Files.notExists(folder)) {
            FileTree.createPrivate(folder);
        }
        if (Files.exists(mark) && !Files.readString(mark).equals(text)) {
            throw new IOException(
                    folder
                            + " holds a part of another copy. Choose that one with --sha256 or --before, or name an empty folder");
        }
        if (Files.notExists(mark)
                && !FileTree.children(folder).stream()
                        .allMatch(each -> HARMLESS.contains(each.getFileName().toString()))) {
            throw new IOException(folder + " is not empty. Name a new or empty folder");
        }
        AtomicFile.replace(mark, text);
    }

    /** @param oldest the version that is most likely the true one; null if there is none */
    private boolean fetch(CopyStore store, RepositoryFile file, Stored oldest) throws IOException {
        Path to = folder.resolve(file.path());
        if (Files.exists(to) && Content.of(to).sha256().equals(file.sha256())) {
            return true;
        }
        if (oldest == null) {
            return false;
        }
        AtomicBoolean isThere = new AtomicBoolean(download(store, file, oldest));
        if (!isThere.get()) {
            store.scan(file.path(), other -> {
                if (!isThere.get() && !other.isMarker() && other.size() == file.size() && !other.equals(oldest)) {
                    isThere.set(download(store, file, other));
                }
            });
        }
        return isThere.get();
    }

    private boolean download(CopyStore store, RepositoryFile file, Stored stored) throws IOException {
        Path to = folder.resolve(file.path());
        Path draft = Files.createDirectories(to.getParent()).resolve(to.getFileName() + ".part");
        try {
            if (!store.download(stored, draft) || !Content.of(draft).sha256().equals(file.sha256())) {
                return false;
            }
            Files.setLastModifiedTime(draft, FileTime.fromMillis(file.arrivedMillis()));
            Durable.sync(draft);
            Durable.rename(draft, to);
            return true;
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private void end(Manifest manifest, boolean isWhole) throws IOException {
        Ownership owner = Ownership.of(folder);
        for (String name : manifest.files().stream()
                .map(RepositoryFile::repository)
                .distinct()
                .toList()) {
            for (String kind : List.of("data", "index", "keys", "locks", "snapshots")) {
                Files.createDirectories(folder.resolve(name).resolve(kind));
            }
            owner.giveAll(folder.resolve(name));
        }
        if (isWhole) {
            Files.delete(folder.resolve(INCOMPLETE));
        }
    }
}
