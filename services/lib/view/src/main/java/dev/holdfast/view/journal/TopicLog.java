package dev.holdfast.view.journal;

import dev.holdfast.audit.seek.JournalLog;
import dev.holdfast.audit.seek.JournalLog.Stored;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.Failure;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** The topic {@code audit.journal} between the ends it has when this is made. Its consumer is the caller's. */
final class TopicLog implements JournalLog {

    private static final TopicPartition JOURNAL = new TopicPartition(TopicCatalogue.AUDIT_JOURNAL.name(), 0);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration SILENCE_IS_NO_ANSWER = Duration.ofSeconds(15);

    private final Consumer<byte[], byte[]> consumer;
    private final long begin;
    private final long end;
    /** Polled records after the end of the last read. A read that goes on from there needs no seek. */
    private final Deque<Stored> ahead = new ArrayDeque<>();

    private long readUpTo = -1;

    /** @param consumer of committed records */
    TopicLog(Consumer<byte[], byte[]> consumer) {
        this.consumer = consumer;
        consumer.assign(List.of(JOURNAL));
        this.begin = asked(() -> consumer.beginningOffsets(List.of(JOURNAL)).get(JOURNAL));
        this.end = Math.max(
                begin, asked(() -> consumer.endOffsets(List.of(JOURNAL)).get(JOURNAL)));
    }

    @Override
    public long begin() {
        return begin;
    }

    @Override
    public long end() {
        return end;
    }

    @Override
    public List<Stored> read(long from, long to) {
        return from >= to ? List.of() : asked(() -> fetch(from, to));
    }

    private List<Stored> fetch(long from, long to) {
        if (from != readUpTo) {
            ahead.clear();
            consumer.seek(JOURNAL, from);
        }
        readUpTo = to;
        long heard = System.nanoTime();
        // The position also moves past transaction markers and aborted records, which no poll returns.
        for (long position = consumer.position(JOURNAL); position < to; position = consumer.position(JOURNAL)) {
            consumer.poll(POLL).forEach(record -> ahead.add(new Stored(record.offset(), record.value())));
            if (consumer.position(JOURNAL) > position) {
                heard = System.nanoTime();
            } else if (System.nanoTime() - heard > SILENCE_IS_NO_ANSWER.toNanos()) {
                throw noAnswer("nothing was read for " + SILENCE_IS_NO_ANSWER.toSeconds() + " s");
            }
        }
        List<Stored> read = new ArrayList<>();
        while (!ahead.isEmpty() && ahead.peek().offset() < to) {
            read.add(ahead.remove());
        }
        return read;
    }

    private static <T> T asked(Supplier<T> question) {
        try {
            return question.get();
        } catch (TimeoutException silent) {
            throw noAnswer(silent.getMessage());
        } catch (KafkaException failed) {
            throw Failure.failed("reading the journal failed: " + failed.getMessage(), failed);
        }
    }

    private static Failure noAnswer(String detail) {
        return Failure.noAnswer("the log does not answer (" + detail + "). Check the nodes with './holdfast doctor'");
    }
}
