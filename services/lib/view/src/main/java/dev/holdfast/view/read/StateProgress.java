package dev.holdfast.view.read;

import dev.holdfast.core.state.Progress;
import dev.holdfast.encoding.Received;
import dev.holdfast.encoding.StateKey;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.Failure;
import java.time.Duration;

/**
 * Follows which decisions {@code cluster.state} shows. A decision and the state after it are written in one transaction, but Kafka ends a
 * transaction on each topic separately. Who has just read a decision may therefore still read the state before it.
 */
public final class StateProgress implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(200);

    private final TopicTail tail;

    StateProgress(TopicTail tail) {
        this.tail = tail.onlyKeys(StateKey.PROGRESS::equals);
    }

    /** For decisions that are made after this returns. */
    public static StateProgress fromNow(ClusterAccess access) {
        TopicTail tail = access.tail(TopicCatalogue.CLUSTER_STATE);
        try {
            return new StateProgress(tail.fromEnd());
        } catch (Failure unreadable) {
            tail.close();
            throw unreadable;
        }
    }

    /** Waits until the state includes the decision with that number. False if it does not in time, or can no longer be read. */
    public boolean await(long decision, Duration within) {
        long end = System.nanoTime() + within.toNanos();
        try {
            while (tail.poll(POLL).stream().noneMatch(received -> includes(received, decision))) {
                if (System.nanoTime() - end >= 0) {
                    return false;
                }
            }
            return true;
        } catch (Failure unreadable) {
            return false;
        }
    }

    private static boolean includes(Received received, long decision) {
        return received instanceof Received.Message message
                && message.body() instanceof Progress progress
                && progress.decisions() >= decision;
    }

    @Override
    public void close() {
        tail.close();
    }
}
