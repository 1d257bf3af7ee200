package dev.holdfast.quorum.internals;

import dev.holdfast.encoding.journal.JournalHead;
import org.apache.kafka.streams.processor.api.ProcessingContext;
import org.apache.kafka.streams.processor.internals.InternalProcessorContext;

/**
 * Commits the length of the journal with the positions on the inputs, so that a restored state can be checked against them.
 *
 * <p>Kafka Streams asks one broker where the changelog ends, and another for the positions. A broker that was cut off may still take
 * itself for the leader, and name an old end. The task would then decide upon new inputs without knowing its latest decisions.
 *
 * <p>Kafka has no public interface for the metadata of positions. {@code QuorumServiceIT} fails if the number no longer arrives.
 */
public final class CommittedEntries {
    private static final String KEY = "journal-entries";

    private final InternalProcessorContext<?, ?> context;

    public CommittedEntries(ProcessingContext context) {
        this.context = (InternalProcessorContext<?, ?>) context;
    }

    /**
     * A state may be further than the number, because releases before 0.4 pass it on unchanged.
     *
     * @throws IllegalStateException if the state is older than the positions. The client is then built anew, and restores again.
     */
    public void requireRestored(JournalHead restored) {
        Long committed = context.processorMetadataForKey(KEY);
        if (committed != null && restored.entries() < committed) {
            throw new IllegalStateException(
                    "the restored state is out of date: it ends at journal entry %d, and %d are committed"
                            .formatted(restored.entries(), committed));
        }
    }

    public void advanceTo(JournalHead head) {
        context.addProcessorMetadataKeyValue(KEY, head.entries());
        // Otherwise Kafka 4.4 also commits inputs that this task has not read since it was revived, at the positions
        // of the aborted transaction. Their records would be skipped.
        context.processorMetadata().setNeedsCommit(false);
    }
}
