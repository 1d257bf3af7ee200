package dev.holdfast.console.history;

import dev.holdfast.audit.receipt.Receipt;
import dev.holdfast.view.receipt.ReceiptWords;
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

    /** Whether asking again in a moment will give more. */
    public boolean isReading() {
        return note.startsWith(Aside.READING);
    }

    /**
     * One outage, in the words of its receipt.
     *
     * @param number of the receipt
     * @param way such as {@code failover from a to b}
     */
    public record Row(long number, String guest, Instant begun, Instant ended, String length, String loss, String way) {

        static Row of(Receipt receipt) {
            Instant ended = receipt.recovered().at();
            return new Row(
                    receipt.number(),
                    receipt.guest(),
                    ended.minus(receipt.silent() == null ? receipt.outage() : receipt.silent()),
                    ended,
                    receipt.silent() == null ? "length not known" : ReceiptWords.outage(receipt),
                    ReceiptWords.lossInShort(receipt),
                    ReceiptWords.way(receipt) + (receipt.isDrill() ? ", a drill" : ""));
        }
    }
}
