package dev.holdfast.backup.offsite;

import dev.holdfast.backup.offsite.CopyStore.Stored;
import dev.holdfast.backup.offsite.Manifest.Summary;
import dev.holdfast.backup.remote.CopyPlace;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Finds the manifests in a store, among any amount of junk and forgeries. */
@NullMarked
public final class Manifests {

    private static final Comparator<Stored> BY_TIME =
            Comparator.comparing(Stored::at).thenComparing(Stored::path).thenComparing(Stored::version);
    private static final int MOST_IN_MEMORY = 10_000;
    private static final int MOST_WARNINGS = 10;
    private static final String FORGED = " One may be forged. Compare each SHA-256 with the one that the run printed.";

    private final CopyStore store;
    private final int mostFiles;
    private final Consumer<String> warnings;
    private long warned;

    /** Is asked for one version after the other. */
    private interface Search<T> {
        Optional<T> in(Stored stored) throws IOException;
    }

    Manifests(CopyStore store, int mostFiles, Consumer<String> warnings) {
        this.store = store;
        this.mostFiles = mostFiles;
        this.warnings = warnings;
    }

    /** Those that the place holds, oldest first. What only has a manifest's name is left out with a warning. */
    public static List<Summary> all(CopyPlace place, Consumer<String> warnings) throws IOException {
        try (CopyStore store = CopyStore.of(place, warnings)) {
            return new Manifests(store, place.limits().files(), warnings).all();
        }
    }

    /** The newest that can be read among those that were written before that time. */
    Optional<Manifest> newest(Instant before) throws IOException {
        return newestFirst(before, stored -> {
            Optional<Summary> head = head(stored);
            return head.isEmpty() ? Optional.empty() : read(stored, head.get());
        });
    }

    /** The one with that checksum among those that were written before that time. */
    Optional<Manifest> withSha256(String sha256, Instant before) throws IOException {
        return newestFirst(before, stored -> {
            Optional<Summary> head = head(stored);
            return head.isPresent() && store.sha256(stored).equals(Optional.of(sha256))
                    ? read(stored, head.get())
                    : Optional.empty();
        });
    }

    /** A run writes each name once. */
    void warnOfTwins(Stored chosen) throws IOException {
        AtomicLong twins = new AtomicLong();
        store.scan(Layout.MANIFESTS, other -> {
            if (!other.isMarker()
                    && !other.id().equals(chosen.id())
                    && (other.path().equals(chosen.path()) || other.at().equals(chosen.at()))) {
                twins.incrementAndGet();
            }
        });
        if (twins.get() > 0) {
            warnings.accept("Warning: " + (twins.get() + 1) + " copies have the name or the time of this one." + FORGED
                    + " List them with: holdfast backup copy list");
        }
    }

    private List<Summary> all() throws IOException {
        List<Summary> all = new ArrayList<>();
        Map<String, String> sums = new HashMap<>();
        Optional<Stored> last = newestFirst(Instant.MAX, stored -> {
            Optional<Summary> head = head(stored);
            Optional<String> sum = head.isEmpty() ? Optional.empty() : store.sha256(stored);
            if (sum.isPresent()) {
                all.add(head.orElseThrow().with(sum.get()));
                for (String key : List.of("name " + stored.path(), "time " + stored.at())) {
                    if (!sums.computeIfAbsent(key, _ -> sum.get()).equals(sum.get())) {
                        warn("Warning: two copies have the " + key + "." + FORGED);
                    }
                }
            }
            return all.size() < MOST_IN_MEMORY ? Optional.empty() : Optional.of(stored);
        });
        last.ifPresent(stored -> warnings.accept("Warning: only the newest " + MOST_IN_MEMORY
                + " copies are listed. Fetch finds those before " + stored.at() + " too."));
        return all.reversed();
    }

    /** Lists the store again for each batch that fits in memory. */
    private <T> Optional<T> newestFirst(Instant before, Search<T> search) throws IOException {
        int most = Math.min(MOST_IN_MEMORY, mostFiles);
        Stored end = new Stored("", "", 0, before, false);
        while (true) {
            TreeSet<Stored> batch = batchBefore(end, most);
            for (Stored stored : batch.reversed()) {
                Optional<T> found = search.in(stored);
                if (found.isPresent()) {
                    return found;
                }
            }
            if (batch.size() < most) {
                return Optional.empty();
            }
            end = batch.first();
        }
    }

    private TreeSet<Stored> batchBefore(Stored end, int most) throws IOException {
        TreeSet<Stored> batch = new TreeSet<>(BY_TIME);
        store.scan(Layout.MANIFESTS, stored -> {
            if (!stored.isMarker() && BY_TIME.compare(stored, end) < 0 && batch.add(stored) && batch.size() > most) {
                batch.pollFirst();
            }
        });
        return batch;
    }

    private Optional<Summary> head(Stored stored) throws IOException {
        return warnIfEmpty(Manifest.head(store, stored), stored);
    }

    private Optional<Manifest> read(Stored stored, Summary head) throws IOException {
        if (head.files() > mostFiles) {
            throw new IOException("the copy of " + stored.at() + " names " + head.files()
                    + " files, and there is memory for " + mostFiles + ". " + Layout.MORE_MEMORY
                    + ". If that copy is forged, fetch another with --sha256");
        }
        return warnIfEmpty(Manifest.read(store, stored, head), stored);
    }

    private <T> Optional<T> warnIfEmpty(Optional<T> read, Stored stored) {
        if (read.isEmpty()) {
            warn("Warning: " + stored.path() + ", written at " + stored.at()
                    + ", is not a copy's list of files. It is left out.");
        }
        return read;
    }

    private void warn(String warning) {
        warned++;
        if (warned <= MOST_WARNINGS) {
            warnings.accept(warned < MOST_WARNINGS ? warning : warning + " More such warnings are not shown.");
        }
    }
}
