package dev.holdfast.audit.seek;

import dev.holdfast.audit.fold.Past;
import java.util.NavigableSet;
import java.util.function.Consumer;

/** Folds only the parts of a journal that lead up to given ticks, and skips from checkpoint to checkpoint between. */
public final class SparseFold {

    private SparseFold() {}

    /**
     * Hands on turns in order, each once. Ticks before the first checkpoint that is kept are left out.
     *
     * @param ticks the turns of these, and of the inputs that follow each before the next tick, are among them
     * @param lead so are the turns of this many ticks before each
     */
    public static void run(SeekableJournal journal, NavigableSet<Long> ticks, long lead, Consumer<Past.Turn> each) {
        Past past = null;
        long reached = 0;
        for (long tick : ticks) {
            long start = journal.offsetOf(tick - lead);
            if (past == null) {
                past = journal.pastFrom(journal.checkpointBefore(start));
            } else if (start > reached) {
                past = skip(journal, past, reached, start);
            }
            while (past.hasNext() && past.peek().after().logOffset() <= tick) {
                each.accept(past.next());
            }
            reached = journal.offsetOf(tick);
        }
    }

    /** The fold from a later checkpoint, if one lies between the two offsets and ahead of the present fold. */
    private static Past skip(SeekableJournal journal, Past present, long from, long to) {
        return journal.checkpointBetween(from, to)
                .map(journal::pastFrom)
                .filter(later -> later.hasNext()
                        && present.hasNext()
                        && later.peek().entry() > present.peek().entry())
                .orElse(present);
    }
}
