package dev.holdfast.core.agent;

/** When a node writes the newest heartbeat that it knows to its disk. {@link DiskRule} relies on this interval. */
public final class FilingRule {

    private FilingRule() {}

    /** @param filed the heartbeat of the same node that is on disk; null for none */
    public static boolean isDue(KnownBeat filed, KnownBeat newest) {
        return filed == null
                || newest.incarnation().isNewerThan(filed.incarnation())
                || newest.isNewerThan(filed) && newest.seq() - filed.seq() >= DiskRule.BEATS_BETWEEN_FILINGS;
    }
}
