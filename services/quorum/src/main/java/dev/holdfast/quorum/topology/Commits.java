package dev.holdfast.quorum.topology;

import java.time.Duration;
import org.apache.kafka.streams.processor.Cancellable;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ProcessingContext;

/**
 * When steps are committed: a decision at once, what else has a reader {@link #SOON}, and plain heartbeats with the next commit of
 * Kafka Streams. A transaction writes to four partitions, most of them twice, and every broker flushes each write.
 */
public final class Commits {

    /** How long a report or a refusal may wait. */
    static final Duration SOON = Duration.ofMillis(500);

    /**
     * The producer's batch. One that is full is sent, which begins the transaction and its timeout. So heartbeats wait no longer
     * than a report where they could fill one, as in a large cluster.
     */
    public static final int BATCH_BYTES = 64 * 1024;

    /** A third, because they are counted over times that need not begin at a commit: two of them may fall into one batch. */
    private static final int MOST_WAITING_BYTES = BATCH_BYTES / 3;

    /** More than the headers of a journal entry take. */
    private static final int HEADER_BYTES = 400;

    private static final Duration COUNTED_FOR = Duration.ofSeconds(2);

    private final ProcessingContext context;
    private Cancellable due;
    private long countedSinceMs;
    private long waitingBytes;

    Commits(ProcessingContext context) {
        this.context = context;
    }

    /** To be called when the step is stored and forwarded. */
    void after(Step step) {
        count(step);
        if (step.isUrgent()) {
            commit();
        } else if (due == null && (waitingBytes > MOST_WAITING_BYTES || !step.isPlainHeartbeat())) {
            due = context.schedule(SOON, PunctuationType.WALL_CLOCK_TIME, _ -> commit());
        }
    }

    private void count(Step step) {
        long now = context.currentSystemTimeMs();
        if (Math.abs(now - countedSinceMs) > COUNTED_FOR.toMillis()) {
            countedSinceMs = now;
            waitingBytes = 0;
        }
        step.journal().lines().forEach(line -> waitingBytes += line.value().length + HEADER_BYTES);
    }

    private void commit() {
        if (due != null) {
            due.cancel();
            due = null;
        }
        waitingBytes = 0;
        context.commit();
    }
}
