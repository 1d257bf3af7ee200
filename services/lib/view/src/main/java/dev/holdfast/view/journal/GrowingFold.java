package dev.holdfast.view.journal;

import dev.holdfast.audit.fold.Past;
import dev.holdfast.audit.seek.JournalLog;
import dev.holdfast.audit.seek.SeekableJournal;
import dev.holdfast.view.Failure;
import java.time.Instant;
import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Consumer;

/** Folds a journal as it grows, each entry once. For one thread. After an exception it must not be used any more. */
public final class GrowingFold {

    private static final int OFFSETS_IN_A_READ = 2_000;

    private final GrowingJournal journal;
    private final Past past;
    private final long first;
    private JournalLog log;
    private long position;

    /** Begins at the last checkpoint before that time. The journal stays the caller's. */
    public GrowingFold(GrowingJournal journal, Instant from) {
        this.journal = journal;
        this.log = journal.now();
        this.first = new SeekableJournal(journal.codecs(), log).checkpointBefore(from);
        this.position = first;
        this.past = new Past(journal.codecs(), new Values());
    }

    /**
     * Hands on the next turns, at most so many.
     *
     * @return whether the journal's present end was reached
     */
    public boolean advance(int most, Consumer<Past.Turn> each) {
        log = journal.now();
        if (position < log.begin() || position > log.end()) {
            throw Failure.failed("the journal no longer holds offset " + position);
        }
        for (int turns = 0; turns < most && past.hasNext(); turns++) {
            each.accept(past.next());
        }
        return !past.hasNext();
    }

    /** How much has been read, in percent. */
    public int percent() {
        return (int) (100 * (position - first) / Math.max(1, log.end() - first));
    }

    /** Ends where the log ends, and goes on when the log is longer. */
    private final class Values implements Iterator<byte[]> {

        private Iterator<JournalLog.Stored> read = Collections.emptyIterator();

        @Override
        public boolean hasNext() {
            while (!read.hasNext() && position < log.end()) {
                long to = Math.min(position + OFFSETS_IN_A_READ, log.end());
                read = log.read(position, to).iterator();
                position = to;
            }
            return read.hasNext();
        }

        @Override
        public byte[] next() {
            if (!hasNext()) {
                throw new NoSuchElementException("the journal ends here");
            }
            return read.next().value();
        }
    }
}
