package dev.holdfast.backup.remote;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * The limits of one command of the off-site copy.
 *
 * @param files how many files of a copy, and how many versions in its store, fit the heap
 * @param growthBytes a run may always send this much, however small the last copy was
 * @param retryFor how long a request to a bucket is repeated after temporary errors
 */
@NullMarked
public record CopyLimits(int files, long growthBytes, Duration retryFor) {

    /** A run holds each file in the store's list, in the old state, in the new one and in the manifest. */
    private static final int HEAP_BYTES_FOR_A_FILE = 2_560;

    public static final CopyLimits DEFAULT = new CopyLimits(
            (int) Math.min(Runtime.getRuntime().maxMemory() / HEAP_BYTES_FOR_A_FILE, 1 << 30),
            100L << 30,
            Duration.ofSeconds(10));

    public CopyLimits withAnyGrowth() {
        return new CopyLimits(files, Long.MAX_VALUE, retryFor);
    }

    /** For a run or a fetch, which take long and which nobody watches. */
    public CopyLimits withLongRetries() {
        return new CopyLimits(files, growthBytes, Duration.ofMinutes(30));
    }
}
