package dev.holdfast.view.read;

import dev.holdfast.encoding.Received;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.schemas.Topic;
import dev.holdfast.view.Failure;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Reads topics from a chosen place, up to their end or as they grow. For one thread. Throws {@link Failure} when no
 * broker answers.
 */
public final class TopicTail implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration SILENCE_IS_NO_ANSWER = Duration.ofSeconds(15);

    private final org.apache.kafka.clients.consumer.Consumer<byte[], byte[]> consumer;
    private final RecordDecoder decoder;
    private final List<TopicPartition> partitions;
    private final Supplier<MissingVoters> missing;
    private Runnable end;
    private Predicate<byte[]> keys = _ -> true;

    /** @param missing asked when the log does not answer */
    TopicTail(org.apache.kafka.clients.consumer.Consumer<byte[], byte[]> consumer, RecordDecoder decoder, List<Topic> topics,
            Supplier<MissingVoters> missing) {
        this.missing = missing;
        this.consumer = consumer;
        this.decoder = decoder;
        this.partitions = topics.stream().map(topic -> new TopicPartition(topic.name(), 0)).toList();
        this.end = () -> consumer.close(CloseOptions.timeout(Duration.ofSeconds(1)));
        consumer.assign(partitions);
    }

    /** Its consumer is lent: this runs in the place of closing it. */
    TopicTail endingWith(Runnable giveBack) {
        end = giveBack;
        return this;
    }

    /** Records with other keys are passed over without being decoded. */
    public TopicTail onlyKeys(Predicate<String> wanted) {
        keys = key -> key != null && wanted.test(new String(key, StandardCharsets.UTF_8));
        return this;
    }

    public TopicTail fromBeginning() {
        return asked(() -> {
            consumer.seekToBeginning(partitions);
            partitions.forEach(consumer::position);
            return this;
        });
    }

    TopicTail from(long offset) {
        partitions.forEach(partition -> consumer.seek(partition, offset));
        return this;
    }

    /** What is written from now on; the place is fixed when this returns. */
    public TopicTail fromEnd() {
        return asked(() -> {
            consumer.seekToEnd(partitions);
            partitions.forEach(consumer::position);
            return this;
        });
    }

    /** From so many records before the end, or the beginning if there are fewer. */
    public TopicTail fromLast(long records) {
        return asked(() -> {
            Map<TopicPartition, Long> begins = consumer.beginningOffsets(partitions);
            consumer.endOffsets(partitions)
                    .forEach((partition, end) -> consumer.seek(partition, Math.max(begins.get(partition), end - records)));
            return this;
        });
    }

    /** From the first record that the brokers got at that time or later, or the end if there is none. */
    public TopicTail fromTime(Instant time) {
        return asked(() -> {
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            Map<TopicPartition, Long> times = new HashMap<>();
            partitions.forEach(partition -> times.put(partition, Math.max(0, time.toEpochMilli())));
            consumer.offsetsForTimes(times).forEach((partition, found) ->
                    consumer.seek(partition, found == null ? ends.get(partition) : found.offset()));
            return this;
        });
    }

    /** Hands on everything up to the ends that the topics have now. */
    public void readToEnd(Consumer<Received> each) {
        recordsToEnd(record -> each.accept(decoder.decode(record)));
    }

    /**
     * As {@link #readToEnd} for one compacted topic, but it may leave out superseded records. Kafka keeps those for hours, and
     * decoding them takes seconds.
     */
    void readNewestToEnd(Consumer<Received> each) {
        long first = asked(this::position);
        SequencedMap<ByteBuffer, ConsumerRecord<byte[], byte[]>> newest = new LinkedHashMap<>();
        recordsToEnd(record -> newest.putLast(record.key() == null ? null : ByteBuffer.wrap(record.key()), record));
        List<Received> decoded = newest.values().stream().map(decoder::decode).toList();
        if (decoded.stream().anyMatch(Received.Undecodable.class::isInstance)) {
            // A foreign record must not hide the one before it.
            from(first).readToEnd(each);
        } else {
            decoded.forEach(each);
        }
    }

    private void recordsToEnd(Consumer<ConsumerRecord<byte[], byte[]>> each) {
        Map<TopicPartition, Long> ends = asked(() -> consumer.endOffsets(partitions));
        long heard = System.nanoTime();
        long position = -1;
        while (asked(() -> isBefore(ends))) {
            for (ConsumerRecord<byte[], byte[]> record : asked(() -> consumer.poll(POLL))) {
                if (keys.test(record.key())) {
                    each.accept(record);
                }
            }
            long now = asked(this::position);
            if (now != position) {
                position = now;
                heard = System.nanoTime();
            } else if (System.nanoTime() - heard > SILENCE_IS_NO_ANSWER.toNanos()) {
                throw noAnswer("nothing was read for " + SILENCE_IS_NO_ANSWER.toSeconds() + " s");
            }
        }
    }

    /** What is kept of its first topic from one offset to another, both included. */
    public List<Received> between(long first, long last) {
        TopicPartition partition = partitions.getFirst();
        List<Received> read = new ArrayList<>();
        long end = asked(() -> {
            consumer.seek(partition, Math.max(first, consumer.beginningOffsets(partitions).get(partition)));
            return Math.min(last + 1, consumer.endOffsets(partitions).get(partition));
        });
        long begun = System.nanoTime();
        while (asked(() -> consumer.position(partition)) < end) {
            poll(POLL).stream().filter(received -> received.origin().offset() < end).forEach(read::add);
            if (System.nanoTime() - begun > SILENCE_IS_NO_ANSWER.toNanos()) {
                throw noAnswer("could not read up to " + partition.topic() + "@" + last + " within "
                        + SILENCE_IS_NO_ANSWER.toSeconds() + " s");
            }
        }
        return read;
    }

    /** What came within that time, in the order of each topic. */
    public List<Received> poll(Duration atMost) {
        return asked(() -> {
            List<Received> received = new ArrayList<>();
            consumer.poll(atMost).forEach(record -> {
                if (keys.test(record.key())) {
                    received.add(decoder.decode(record));
                }
            });
            return received;
        });
    }

    /** The values as they stand, up to the end that the topic has now; null where a record has none. */
    public Iterator<byte[]> valuesToEnd() {
        Map<TopicPartition, Long> ends = asked(() -> consumer.endOffsets(partitions));
        Deque<ConsumerRecord<byte[], byte[]>> read = new ArrayDeque<>();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                long begun = System.nanoTime();
                long from = asked(TopicTail.this::position);
                while (read.isEmpty() && asked(() -> isBefore(ends))) {
                    asked(() -> consumer.poll(POLL)).forEach(read::add);
                    boolean isSilent = System.nanoTime() - begun > SILENCE_IS_NO_ANSWER.toNanos();
                    if (isSilent && asked(TopicTail.this::position) == from) {
                        throw noAnswer("nothing was read for " + SILENCE_IS_NO_ANSWER.toSeconds() + " s");
                    }
                }
                return !read.isEmpty();
            }

            @Override
            public byte[] next() {
                if (!hasNext()) {
                    throw new NoSuchElementException("the topic ends here");
                }
                return read.remove().value();
            }
        };
    }

    private boolean isBefore(Map<TopicPartition, Long> ends) {
        return partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition));
    }

    private long position() {
        return partitions.stream().mapToLong(consumer::position).sum();
    }

    private <T> T asked(Supplier<T> question) {
        try {
            return question.get();
        } catch (TimeoutException silent) {
            throw noAnswer(silent.getMessage());
        } catch (KafkaException failed) {
            throw Failure.failed("reading the log failed: " + failed.getMessage(), failed);
        }
    }

    private Failure noAnswer(String detail) {
        return Failure.noAnswer("the log does not answer: " + missing.get().awaited().orElse("a majority of nodes is on, but "
                + "they are still starting or cannot reach each other (" + detail + "). Run './holdfast doctor' to check them"));
    }

    @Override
    public void close() {
        Runnable once = end;
        end = () -> { };
        once.run();
    }
}
