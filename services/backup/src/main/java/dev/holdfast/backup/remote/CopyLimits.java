package dev.holdfast.backup.remote;

import org.jspecify.annotations.NullMarked;

/**
 * The limits of one command of the off-site copy.
 *
 * @param files how many files of a copy, and how many versions in its store, fit the heap
 * @param growthBytes a run may always send this much, however small the last copy was
 */
@NullMarked
public record CopyLimits(int files, long growthBytes) {

    /** A run holds each file in the store's list, in the old state, in the new one and in the manifest. */
    private static final int HEAP_BYTES_FOR_A_FILE = 2_560;

    public static final CopyLimits DEFAULT = new CopyLimits(
            (int) Math.min(Runtime.getRuntime().maxMemory() / HEAP_BYTES_FOR_A_FILE, 1 << 30), 100L << 30);

    public CopyLimits withAnyGrowth() {
        return new CopyLimits(files, Long.MAX_VALUE);
    }
}
