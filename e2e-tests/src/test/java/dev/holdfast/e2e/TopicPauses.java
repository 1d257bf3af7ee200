package dev.holdfast.e2e;

import dev.holdfast.schemas.Topic;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.TopicTail;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Reads a topic as it is committed, and keeps the longest time without a new record. */
final class TopicPauses implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(50);

    private final AtomicLong longest = new AtomicLong();
    private volatile boolean closed;

    TopicPauses(ClusterAccess access, Topic topic) {
        Thread.ofPlatform().daemon().name("pauses-" + topic.name()).start(() -> read(access, topic));
    }

    private void read(ClusterAccess access, Topic topic) {
        try (TopicTail tail = access.follow(topic).fromEnd()) {
            long last = System.nanoTime();
            while (!closed) {
                boolean moved = !tail.poll(POLL).isEmpty();
                long now = System.nanoTime();
                longest.accumulateAndGet(now - last, Math::max);
                last = moved ? now : last;
            }
        }
    }

    /** The longest pause since this was asked last. */
    Duration take() {
        return Duration.ofNanos(longest.getAndSet(0));
    }

    @Override
    public void close() {
        closed = true;
    }
}
