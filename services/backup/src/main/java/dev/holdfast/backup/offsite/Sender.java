package dev.holdfast.backup.offsite;

import dev.holdfast.backup.offsite.CopyState.Kept;
import dev.holdfast.backup.offsite.CopyStore.Stored;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Puts files into the store and keeps them locked, for one run. */
final class Sender {

    /** More versions of one size are junk, and sending the file costs less than reading them. */
    private static final int MOST_COMPARED = 3;

    private final CopyStore store;
    private final Instant least;
    private final Instant until;
    private final AtomicLong sentBytes = new AtomicLong();

    /** A lock lasts a third longer than it must, so that it is not extended in every run. */
    Sender(CopyStore store, Instant now, Duration keep) {
        this.store = store;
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

    /** Unchanged if the store has lost that version. */
    Kept extend(Kept kept) throws IOException {
        if (kept.lockedUntilMillis() >= least.toEpochMilli()) {
            return kept;
        }
        return store.lock(kept.file().path(), kept.version(), until) ? kept.lockedUntil(until) : kept;
    }

    /** What an interrupted run or an earlier target has sent is read back and locked again. */
    Kept send(RepositoryFile file, Content content, ObjectVersions listed) throws IOException {
        for (Stored stored : listed.of(file).limit(MOST_COMPARED).toList()) {
            if (store.sha256(stored).equals(Optional.of(content.sha256()))
                    && store.lock(stored.path(), stored.version(), until)) {
                return new Kept(file, stored.version(), until.toEpochMilli(), true);
            }
        }
        String version = store.put(file.path(), content, until);
        sentBytes.addAndGet(content.size());
        return new Kept(file, version, until.toEpochMilli(), true);
    }
}
