package dev.holdfast.backup.offsite;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdfast.host.file.AtomicFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the target remembers of its copy. It lies at the target, because whoever has the key can write anything into the bucket.
 *
 * @param atMillis when the newest copy began; 0 for none
 * @param manifest of that copy; null for none
 * @param files those of that copy
 * @param unused from when each other version in the store may be removed, by {@link CopyStore.Stored#id}
 */
record CopyState(long atMillis, Kept manifest, List<Kept> files, Map<String, Long> unused) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * A file in the store.
     *
     * @param compared whether that version is known to have the file's content
     * @param lost whether the target lost it while its repository was in trouble, and so perhaps not by thinning
     */
    record Kept(RepositoryFile file, String version, long lockedUntilMillis, boolean compared, boolean lost) {

        Kept(RepositoryFile file, String version, long lockedUntilMillis, boolean compared) {
            this(file, version, lockedUntilMillis, compared, false);
        }

        String id() {
            return file.path() + " " + version;
        }

        Kept lockedUntil(Instant until) {
            return new Kept(file, version, until.toEpochMilli(), compared, lost);
        }

        Kept asLost() {
            return new Kept(file, version, lockedUntilMillis, compared, true);
        }
    }

    /** Empty if it is missing or damaged. */
    static Optional<CopyState> read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return Optional.ofNullable(JSON.readValue(in, CopyState.class));
        } catch (NoSuchFileException | JsonProcessingException none) {
            return Optional.empty();
        }
    }

    /** For a target that remembers nothing: a new and empty one must not take the store for unused, nor a file for thinned. */
    static CopyState of(Optional<Manifest> newest, CopyStore store) throws IOException {
        if (newest.isEmpty()) {
            return new CopyState(0, null, List.of(), Map.of());
        }
        CopyStore.Stored own = newest.get().stored();
        Map<String, CopyStore.Stored> oldest =
                ObjectVersions.oldest(store, newest.get().files());
        List<Kept> files = newest.get().files().stream()
                .filter(file -> oldest.containsKey(file.path()))
                .map(file -> new Kept(file, oldest.get(file.path()).version(), 0, false).asLost())
                .toList();
        Kept manifest = new Kept(new RepositoryFile(own.path(), own.size(), 0, null), own.version(), 0, false);
        return new CopyState(own.at().toEpochMilli(), manifest, files, Map.of());
    }

    void write(Path file) throws IOException {
        AtomicFile.replaceSecret(file, JSON.writeValueAsBytes(this), _ -> {});
    }

    Stream<Kept> inUse() {
        return Stream.concat(Stream.ofNullable(manifest), files.stream());
    }

    /** The end of the first lock to end; null for no files. */
    static Instant lockedUntil(Stream<Kept> files) {
        return files.map(kept -> Instant.ofEpochMilli(kept.lockedUntilMillis()))
                .min(Comparator.naturalOrder())
                .orElse(null);
    }
}
