package dev.holdfast.console.history;

import java.time.Instant;
import java.util.List;

/**
 * Outages that are over, newest first.
 *
 * @param guest null if they are those of all guests
 * @param note says that the list is being read, or how old it is; empty if it is current
 */
public record OutageList(String guest, List<Row> rows, String note) {

    public OutageList {
        rows = List.copyOf(rows);
    }

    /**
     * One outage, in the words of its receipt.
     *
     * @param number of the receipt
     * @param way such as {@code failover from a to b}
     */
    public record Row(long number, String guest, Instant ended, String length, String loss, String way) {}
}
