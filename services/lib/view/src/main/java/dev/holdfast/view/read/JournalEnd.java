package dev.holdfast.view.read;

import dev.holdfast.audit.fold.JournalReader;
import dev.holdfast.core.event.JournalEntry.JournalInput;
import dev.holdfast.schemas.TopicCatalogue;
import java.util.Iterator;

/** How far the decision maker has come: what it has decided upon stands in the journal. */
public final class JournalEnd {

    /** More than a commit holds. */
    private static final long RECORDS = 500;

    private JournalEnd() {}

    /** Offset of the newest heartbeat that was journalled, with what was decided on it; -1 if none is near the end. */
    public static long newestBeat(ClusterAccess access) {
        JournalReader reader = new JournalReader(access.codecs());
        long newest = -1;
        try (TopicTail journal = access.tail(TopicCatalogue.AUDIT_JOURNAL).fromLast(RECORDS)) {
            for (Iterator<byte[]> values = journal.valuesToEnd(); values.hasNext(); ) {
                if (reader.read(values.next()) instanceof JournalReader.Line.Read read
                        && read.entry() instanceof JournalInput input
                        && input.at().topic().equals(TopicCatalogue.NODE_HEARTBEATS.name())) {
                    newest = input.at().offset();
                }
            }
        }
        return newest;
    }
}
