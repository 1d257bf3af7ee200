package dev.holdfast.messaging;

import dev.holdfast.core.message.Message;
import dev.holdfast.encoding.binding.BindingException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Files reports in the order they were given, each until the log has acknowledged it: a Stopped that got lost would
 * keep its guest down for ever. A report with a subject replaces one of the same subject that still waits, so that routine
 * reports neither fill the heap nor hold up the others while the log is out of reach.
 *
 * @param <T> what is reported
 */
public final class ReportWriter<T extends Message> implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReportWriter.class);
    private static final Duration RETRY = Duration.ofMillis(200);

    /** From so many waiting reports on, those with a {@link Ranked} subject replace each other. */
    private static final int BACKLOG = 256;

    /**
     * The subject of reports that are each worth filing, and may come out of order. In a backlog only the highest waits.
     *
     * @param minor decides between two of the same major
     */
    public record Ranked(Object subject, long major, long minor) {
        private boolean isAbove(Ranked other) {
            return major != other.major ? major > other.major : minor > other.minor;
        }
    }

    /** By subject, oldest first. A report without a subject has a key of its own. */
    private final SequencedMap<Object, T> waiting = new LinkedHashMap<>();
    private final AtomicInteger unacknowledged = new AtomicInteger();
    private final TopicWriter<T> topic;
    private final Function<T, String> key;
    private final Function<T, Optional<?>> subject;
    private final Thread thread;
    private volatile boolean closing;

    /**
     * @param topic a writer whose producer the caller owns and closes after this
     * @param key the record's key
     * @param name of the thread, for people
     */
    public ReportWriter(TopicWriter<T> topic, Function<T, String> key, String name) {
        this(topic, key, _ -> Optional.empty(), name);
    }

    /** @param subject empty for a report that no later one replaces */
    public ReportWriter(TopicWriter<T> topic, Function<T, String> key, Function<T, Optional<?>> subject, String name) {
        this.topic = topic;
        this.subject = subject;
        this.key = key;
        this.thread = Thread.ofPlatform().name(name).daemon().start(this::run);
    }

    /** Takes a report; returns at once. */
    public synchronized void file(T report) {
        Object about = subject.apply(report).map(Object.class::cast).orElseGet(Object::new);
        if (about instanceof Ranked ranked) {
            about = waiting.size() < BACKLOG ? new Object() : ranked.subject();
            T rival = waiting.get(about);
            if (rival != null && subject.apply(rival).orElseThrow() instanceof Ranked other && other.isAbove(ranked)) {
                return;
            }
        }
        if (waiting.putLast(about, report) == null) {
            unacknowledged.incrementAndGet();
        }
        notifyAll();
    }

    private synchronized T take() throws InterruptedException {
        while (waiting.isEmpty()) {
            wait();
        }
        return waiting.pollFirstEntry().getValue();
    }

    /** Whether everything given was acknowledged. */
    public boolean isDone() {
        return unacknowledged.get() == 0;
    }

    private void run() {
        try {
            while (!closing) {
                send(take());
                unacknowledged.decrementAndGet();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void send(T report) throws InterruptedException {
        boolean warned = false;
        while (!closing) {
            try {
                topic.send(key.apply(report), report).get();
                LOG.info("{}", report.summary());
                return;
            } catch (BindingException unwritable) {
                // It would be so for ever, and with it everything behind it.
                LOG.error("report dropped: {}: {}", report.summary(), unwritable.getMessage());
                return;
            } catch (ExecutionException | RuntimeException failed) {
                if (!warned) {
                    LOG.warn("report not written yet, retrying: {}: {}", report.summary(), failed.toString());
                }
                warned = true;
                Thread.sleep(RETRY);
            }
        }
    }

    @Override
    public void close() {
        closing = true;
        thread.interrupt();
    }
}
