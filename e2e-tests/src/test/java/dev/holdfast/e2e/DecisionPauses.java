package dev.holdfast.e2e;

import dev.holdfast.encoding.Received;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.TopicTail;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Measures for how long the heartbeat log moves between two commits of the journal. */
final class DecisionPauses implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(50);
    /** Each node sends a heartbeat within this time. For the rest of a longer silence the log stood still. */
    private static final long BEAT_NANOS = Duration.ofMillis(500).toNanos();

    private final AtomicLong longest = new AtomicLong();
    private final AtomicLong commits = new AtomicLong();
    private volatile boolean closed;

    DecisionPauses(ClusterAccess access) {
        Thread.ofPlatform().daemon().name("decision-pauses").start(() -> read(access));
    }

    private void read(ClusterAccess access) {
        try (TopicTail tail = access.follow(TopicCatalogue.NODE_HEARTBEATS, TopicCatalogue.AUDIT_JOURNAL)
                .fromEnd()) {
            long last = System.nanoTime();
            long pause = 0;
            while (!closed) {
                for (Received received : tail.poll(POLL)) {
                    long now = System.nanoTime();
                    pause += Math.min(now - last, BEAT_NANOS);
                    last = now;
                    longest.accumulateAndGet(pause, Math::max);
                    if (received.origin().topic().equals(TopicCatalogue.AUDIT_JOURNAL.name())) {
                        pause = 0;
                        commits.incrementAndGet();
                    }
                }
            }
        }
    }

    /** Entries of the journal that were read so far. */
    long entries() {
        return commits.get();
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
