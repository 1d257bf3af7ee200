package dev.holdfast.backup.offsite;

import dev.holdfast.backup.offsite.CopyState.Kept;
import dev.holdfast.backup.offsite.CopyStore.Stored;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The versions in a store that fit in memory. Whoever has the key can add any number of others. */
@NullMarked
final class ObjectVersions {

    private final Map<String, List<Stored>> byPath = new HashMap<>();
    private long room;
    private long leftOut;

    private ObjectVersions() {}

    /** All versions that the state names, and others until there are that many. */
    static ObjectVersions list(CopyStore store, CopyState state, int most) throws IOException {
        Set<String> named = Stream.concat(state.inUse().map(Kept::id), state.unused().keySet().stream())
                .collect(Collectors.toSet());
        ObjectVersions versions = new ObjectVersions();
        versions.room = most - named.size();
        store.scan("", stored -> versions.add(stored, named.remove(stored.id())));
        return versions;
    }

    /** By path, the oldest version of each file that has its size. */
    static Map<String, Stored> oldest(CopyStore store, List<RepositoryFile> files) throws IOException {
        Map<String, Long> sizes = files.stream().collect(Collectors.toMap(RepositoryFile::path, RepositoryFile::size));
        Map<String, Stored> oldest = new HashMap<>();
        for (String repository :
                files.stream().map(RepositoryFile::repository).distinct().toList()) {
            store.scan(repository + "/", stored -> {
                if (!stored.isMarker() && stored.size() == sizes.getOrDefault(stored.path(), -1L)) {
                    oldest.merge(stored.path(), stored, (one, other) -> one.at().isBefore(other.at()) ? one : other);
                }
            });
        }
        return oldest;
    }

    long leftOut() {
        return leftOut;
    }

    Stream<Stored> all() {
        return byPath.values().stream().flatMap(List::stream);
    }

    /** Those with the file's path and size, oldest first. */
    Stream<Stored> of(RepositoryFile file) {
        return byPath.getOrDefault(file.path(), List.of()).stream()
                .filter(stored -> !stored.isMarker() && stored.size() == file.size())
                .sorted(Comparator.comparing(Stored::at));
    }

    boolean has(Kept kept) {
        return of(kept.file()).anyMatch(stored -> stored.version().equals(kept.version()));
    }

    private void add(Stored stored, boolean isNamed) {
        if (isNamed || room-- > 0) {
            byPath.computeIfAbsent(stored.path(), _ -> new ArrayList<>(1)).add(stored);
        } else {
            leftOut++;
        }
    }
}
