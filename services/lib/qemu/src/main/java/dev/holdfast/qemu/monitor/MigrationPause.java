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

    private long round = FREE_ROUNDS;
    private long leastBytes = Long.MAX_VALUE;
    private int millis = FIRST_MILLIS;

    /** @param progress of {@link MigrationMonitor#progress}, about once a second */
    public void adjust(MigrationMonitor migration, QemuMessage progress) throws IOException {
        int before = millis;
        if (after(
                        progress.number("dirty-sync-count").orElse(0),
                        progress.number("remaining").orElse(0))
                != before) {
            migration.qemu().ask("migrate-set-parameters", "{\"downtime-limit\":" + millis + "}");
        }
    }

    int after(long rounds, long remainingBytes) {
        if (rounds > round) {
            round = rounds;
            millis = remainingBytes > leastBytes / 2 ? Math.min(2 * millis, LONGEST_MILLIS) : millis;
            leastBytes = Math.min(leastBytes, remainingBytes);
        }
        return millis;
    }
}
