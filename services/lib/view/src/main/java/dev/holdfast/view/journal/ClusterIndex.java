package dev.holdfast.view.journal;

import dev.holdfast.audit.history.History;
import dev.holdfast.audit.seek.IndexMismatch;
import dev.holdfast.audit.seek.SeekableJournal;
import dev.holdfast.core.event.Decision;
import dev.holdfast.encoding.Received;
import dev.holdfast.encoding.journal.JournalHead;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.StateReader;
import dev.holdfast.view.read.TopicTail;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;

/**
 * Opens a cluster's journal with {@code cluster.events} as its index. Both must reach as far as the published state
 * says; see {@link JournalTail} for why a broker may name an older end for a while.
 */
final class ClusterIndex {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);

    private ClusterIndex() {}

    /**
     * @param consumer reads the journal; the caller closes it
     * @param patience how long to wait for each topic to catch up with the state
     * @throws IndexMismatch if the journal does not
     */
    static History.Indexed open(ClusterAccess access, Consumer<byte[], byte[]> consumer, Duration patience) {
        StateReader published = new StateReader(access);
        long newest =
                published.read().map(present -> present.state().decisions()).orElse(0L);
        long entries = published.journalHead().map(JournalHead::entries).orElse(0L);
        long begun = System.nanoTime();
        while (true) {
            SeekableJournal journal = new SeekableJournal(access.codecs(), new TopicLog(consumer));
            if (journal.entryBefore(journal.end()) >= entries) {
                return new History.Indexed(journal, newest, () -> decisions(access, newest, patience));
            }
            if (System.nanoTime() - begun > patience.toNanos()) {
                throw new IndexMismatch("the journal ends before entry " + entries);
            }
            pause();
        }
    }

    private static List<Decision> decisions(ClusterAccess access, long newest, Duration patience) {
        List<Decision> decisions = new ArrayList<>();
        try (TopicTail events = access.tail(TopicCatalogue.CLUSTER_EVENTS)) {
            events.fromBeginning().readToEnd(received -> add(received, decisions));
            long begun = System.nanoTime();
            while ((decisions.isEmpty() ? 0 : decisions.getLast().sequence()) < newest
                    && System.nanoTime() - begun < patience.toNanos()) {
                events.poll(BETWEEN_LOOKS).forEach(received -> add(received, decisions));
            }
        }
        return decisions;
    }

    private static void add(Received received, List<Decision> decisions) {
        if (received instanceof Received.Message message && message.body() instanceof Decision decision) {
            decisions.add(decision);
        }
    }

    private static void pause() {
        try {
            Thread.sleep(BETWEEN_LOOKS);
        } catch (InterruptedException ending) {
            throw Failure.interrupted();
        }
    }
}
