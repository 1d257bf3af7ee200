package dev.holdfast.audit.history;

import dev.holdfast.audit.Recorded;
import dev.holdfast.audit.fold.JournalReader;
import dev.holdfast.audit.fold.Past;
import dev.holdfast.audit.seek.JournalLog;
import dev.holdfast.audit.seek.JournalLog.Stored;
import dev.holdfast.audit.seek.SeekableJournal;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.JournalEntry.JournalDecision;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A journal as a topic holds it, which counts what is read of it. Every other offset is a transaction marker, or now
 * and then a foreign record.
 */
final class CountedLog implements JournalLog {

    private static final JournalReader READER = new JournalReader(Recorded.CODECS);
    private static final int FOREIGN_EVERY = 202;

    private final IntFunction<byte[]> values;
    private final int deleted;
    private final int size;
    private long read;

    /** @param deleted so many entries at the beginning are gone */
    CountedLog(IntFunction<byte[]> values, int deleted, int size) {
        this.values = values;
        this.deleted = deleted;
        this.size = size;
    }

    /** The decisions that {@code cluster.events} holds beside such a journal. */
    static List<Decision> decisions(List<byte[]> values) {
        List<Decision> decisions = new ArrayList<>();
        for (byte[] value : values) {
            if (READER.read(value) instanceof JournalReader.Line.Read(JournalDecision decided)) {
                decisions.add(decided.decision());
            }
        }
        return decisions;
    }

    @Override
    public long begin() {
        return 2L * deleted;
    }

    @Override
    public long end() {
        return 2L * size;
    }

    @Override
    public List<Stored> read(long from, long to) {
        List<Stored> records = new ArrayList<>();
        for (long offset = from; offset < to; offset++) {
            if (offset < begin() || offset >= end()) {
                throw new IndexOutOfBoundsException(offset);
            } else if (offset % 2 == 0) {
                records.add(new Stored(offset, values.apply((int) (offset / 2))));
                read++;
            } else if (offset % FOREIGN_EVERY == 1) {
                records.add(new Stored(offset, offset % 4 == 1 ? null : new byte[] {1, 2, 3}));
            }
        }
        return records;
    }

    /** How many entries were read while that ran. */
    long entriesReadBy(Runnable question) {
        read = 0;
        question.run();
        return read;
    }

    Past whole() {
        return new Past(
                Recorded.CODECS, IntStream.range(deleted, size).mapToObj(values).iterator());
    }

    /** As on a cluster. Fails if it has to fold the whole journal. */
    History indexedBy(List<Decision> decisions) {
        return indexedBy(decisions, decisions.getLast().sequence(), note -> {
            throw new AssertionError(note);
        });
    }

    History indexedBy(List<Decision> decisions, long newest, Consumer<String> notes) {
        return History.of(
                this::whole,
                () -> new History.Indexed(new SeekableJournal(Recorded.CODECS, this), newest, () -> decisions),
                notes);
    }
}
