package dev.holdfast.audit.seek;

import java.util.List;

/**
 * The records of a journal by offset, between two ends that do not move. Offsets have gaps, and a record need not be
 * an entry.
 */
public interface JournalLog {

    /** One record; its value may be null. */
    record Stored(long offset, byte[] value) {}

    /** The lowest offset that is kept. */
    long begin();

    /** The offset after the last record. */
    long end();

    /** The records at offsets from {@code from} up to but not including {@code to}, in order. */
    List<Stored> read(long from, long to);
}
