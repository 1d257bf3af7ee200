package dev.holdfast.backup.offsite;

import dev.holdfast.backup.offsite.CopyState.Kept;
import dev.holdfast.backup.offsite.CopyStore.Stored;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Puts files into the store and keeps them locked, for one run. */
final class Sender {

    private final CopyStore store;
    private final Map<String, List<Stored>> listed;
    private final Instant least;
    private final Instant until;
    private final AtomicLong sentBytes = new AtomicLong();

    /** A lock lasts a third longer than it must, so that it is not extended in every run. */
    Sender(CopyStore store, Map<String, List<Stored>> listed, Instant now, Duration keep) {
        this.store = store;
        this.listed = listed;
        this.least = now.plus(keep);
        this.until = least.plus(keep.dividedBy(3)).plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
    }

    /** The end of the locks that this run sets. */
    Instant until() {
        return until;
    }

    long sentBytes() {
        return sentBytes.get();
    }

    /** Whether the store still has that version. */
    boolean has(Kept kept) {
        return versions(kept.file()).anyMatch(stored -> stored.version().equals(kept.version()));
    }

    Kept extend(Kept kept) throws IOException {
        if (kept.lockedUntilMillis() >= least.toEpochMilli()) {
            return kept;
        }
        store.lock(kept.file().path(), kept.version(), until);
        return kept.lockedUntil(until);
    }

    /** What an interrupted run or an earlier target has sent is only locked again. */
    Kept send(RepositoryFile file, Content content) throws IOException {
        for (Stored stored : versions(file).toList()) {
            if (store.holds(stored, content)) {
                return extend(new Kept(file, stored.version(), 0, true));
            }
        }
        String version = store.put(file.path(), content, until);
        sentBytes.addAndGet(content.size());
        return new Kept(file, version, until.toEpochMilli(), true);
    }

    private Stream<Stored> versions(RepositoryFile file) {
        return listed.getOrDefault(file.path(), List.of()).stream()
                .filter(stored -> !stored.isMarker() && stored.size() == file.size());
    }
}
