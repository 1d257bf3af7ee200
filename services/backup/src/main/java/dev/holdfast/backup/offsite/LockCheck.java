package dev.holdfast.backup.offsite;

import dev.holdfast.backup.remote.CopyPlace;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;

/**
 * What a place does when the copy's own key tries to delete.
 *
 * @param isLocked whether a locked test file outlived a shorter lock and its deletion
 * @param trouble why a bucket's locks do not hold; null if they do, and for a folder
 */
public record LockCheck(boolean isLocked, String trouble) {

    /** Longer than the retries of a check. */
    private static final Duration TEST_LOCK = Duration.ofHours(4);

    private static final Content TEST = Content.of("Holdfast tests whether this file can be deleted.\n");

    /** A person's check. It makes a folder one for copies. Warnings are of what works, but not as it should. */
    public static LockCheck of(CopyPlace place, Instant now, Consumer<String> warnings) throws IOException {
        try (CopyStore store = CopyStore.of(place, warnings)) {
            if (store instanceof CopyFolder folder) {
                folder.mark();
            }
            store.scan(Layout.MANIFESTS, _ -> {});
            LockCheck check = of(store, now);
            if (store instanceof Bucket bucket && check.isLocked()) {
                String path = Layout.named(Layout.CHECKS, now.plusMillis(1));
                String version = bucket.putBackdated(path, TEST, now.minus(Duration.ofDays(2)));
                bucket.scan(path, stored -> {
                    if (stored.at().isBefore(now.minus(Duration.ofDays(1)))) {
                        warnings.accept(
                                "Warning: this bucket lets its key give a file an earlier time, so a forged copy can look old."
                                        + " Keep the SHA-256 that each run prints on another host, and fetch with --sha256.");
                    }
                });
                if (!bucket.delete(path, version)) {
                    warnings.accept(
                            "Warning: the bucket also refuses to delete a file that Holdfast did not lock. So the refusal may not"
                                    + " come from the lock, and old copies may stay for ever."
                                    + " Let the key delete versions, and set no default retention.");
                }
            }
            return check;
        }
    }

    /** A run removes the test file later. */
    static LockCheck of(CopyStore store, Instant now) throws IOException {
        if (!(store instanceof Bucket bucket)) {
            return new LockCheck(false, null);
        }
        String path = Layout.named(Layout.CHECKS, now);
        Instant until = now.plus(TEST_LOCK).truncatedTo(ChronoUnit.SECONDS);
        String version = bucket.put(path, TEST, until.minusSeconds(1));
        if (bucket.setLock(path, version, until).isPresent()) {
            return failed("does not extend a lock");
        }
        if (bucket.setLock(path, version, until.minusSeconds(1)).isEmpty()) {
            return failed("lets a lock be shortened");
        }
        if (bucket.delete(path, version)) {
            return failed("lets a locked file be deleted");
        }
        byte[] left = bucket.start(new CopyStore.Stored(path, version, TEST.size(), now, false), (int) TEST.size());
        return left.length == TEST.size() && bucket.isLocked(path, version, until)
                ? new LockCheck(true, null)
                : failed("does not keep a locked file and its lock");
    }

    private static LockCheck failed(String what) {
        return new LockCheck(
                false,
                "the bucket " + what + ", so the copy is not safe from an intruder. Check the key's rights, "
                        + "and that the provider has object lock in compliance mode");
    }
}
