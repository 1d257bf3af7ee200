package dev.holdfast.qemu.monitor;

import java.io.IOException;

/**
 * How long a machine may stand still at the end of one live migration. QEMU stops it once it expects the rest of the memory to take
 * no longer. The time doubles with each round that does not halve that rest, so that a busy machine arrives.
 */
public final class MigrationPause {

    static final int FIRST_MILLIS = 50;

    private static final int LONGEST_MILLIS = 2000;

    /** The first round sends all memory, and the second what was written in that long time. */
    private static final int FREE_ROUNDS = 2;

    private static final long PAGE_BYTES = 4096;

    private long syncsCounted = 1;
    /** The memory that has been sent when this round is over. */
    private long roundEndBytes;

    private long leastBytes = Long.MAX_VALUE;
    private int millis = FIRST_MILLIS;

    /** @param progress of {@link MigrationMonitor#progress}, about once a second */
    public void adjust(MigrationMonitor migration, QemuMessage progress) throws IOException {
        int before = millis;
        // A page of zeros is a duplicate, and adds almost nothing to the bytes that were transferred.
        long pages = progress.number("normal").orElse(0)
                + progress.number("duplicate").orElse(0);
        long syncs = progress.number("dirty-sync-count").orElse(0);
        if (after(syncs, pages * PAGE_BYTES, progress.number("remaining").orElse(0)) != before) {
            migration.qemu().ask("migrate-set-parameters", "{\"downtime-limit\":" + millis + "}");
        }
    }

    /** A sync alone does not end a round: from 9.2 on, QEMU also syncs every 5 s within one (migration/cpu-throttle.c). */
    int after(long syncs, long sentBytes, long remainingBytes) {
        if (syncs <= syncsCounted || sentBytes < roundEndBytes) {
            return millis;
        }
        syncsCounted = syncs;
        roundEndBytes = sentBytes + remainingBytes;
        if (syncs > FREE_ROUNDS) {
            millis = remainingBytes > leastBytes / 2 ? Math.min(2 * millis, LONGEST_MILLIS) : millis;
            leastBytes = Math.min(leastBytes, remainingBytes);
        }
        return millis;
    }
}
