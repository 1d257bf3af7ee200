package dev.holdfast.heartbeat;

import dev.holdfast.core.agent.KnownBeat;
import dev.holdfast.core.agent.SeenBeats;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.NodeMessage;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.encoding.Received;
import dev.holdfast.encoding.signature.RecordVerifier;
import dev.holdfast.encoding.signature.SignedRecord;
import dev.holdfast.host.clock.WitnessClock;
import dev.holdfast.messaging.ReadingLoop;
import dev.holdfast.messaging.RecordDecoder;
import dev.holdfast.schemas.TopicCatalogue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;

/**
 * The heartbeat log as one node reads it: first to its end, for the incarnations this node had, then on and on, for
 * the beats of the others. Owns the consumer it is given.
 */
public final class BeatLog implements AutoCloseable {

    private static final TopicPartition LOG_PARTITION =
            new TopicPartition(TopicCatalogue.NODE_HEARTBEATS.name(), 0);
    private static final Duration POLL = Duration.ofMillis(500);

    private final String node;
    private volatile Watched watched;
    private final Consumer<byte[], byte[]> consumer;
    private final RecordDecoder decoder;
    private final WitnessClock clock;
    private final SeenBeats seen;
    private final ObjLongConsumer<Heartbeat> heard;
    private final ReadingLoop loop;
    private KnownBeat newestOwn;

    /** Whose beats are noted, and how it is known that they are theirs; empty if they are not signed. */
    private record Watched(Set<String> nodes, Optional<RecordVerifier> verifier) {}

    /** @param heard told of every heartbeat and its offset, also of this node's own; must not block */
    public BeatLog(
            String node,
            ClusterSettings settings,
            Consumer<byte[], byte[]> consumer,
            RecordDecoder decoder,
            WitnessClock clock,
            SeenBeats seen,
            ObjLongConsumer<Heartbeat> heard) {
        this.node = node;
        watch(settings);
        this.consumer = consumer;
        this.decoder = decoder;
        this.clock = clock;
        this.seen = seen;
        this.heard = heard;
        this.loop = new ReadingLoop("beats-read", consumer, POLL, this::readOn);
    }

    /**
     * Reads the log from its beginning to its present end.
     *
     * @return the newest incarnation of this node on it; empty if there is none
     */
    public Optional<Incarnation> readToEnd() {
        consumer.assign(List.of(LOG_PARTITION));
        consumer.seekToBeginning(List.of(LOG_PARTITION));
        long end = consumer.endOffsets(List.of(LOG_PARTITION)).get(LOG_PARTITION);
        byte[] own = node.getBytes(StandardCharsets.UTF_8);
        Incarnation newest = null;
        ConsumerRecord<byte[], byte[]> last = null;
        while (consumer.position(LOG_PARTITION) < end && !loop.isClosing()) {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                // Only our own records are decoded, and what is no news is not verified: a week of beats is a few million.
                if (Arrays.equals(record.key(), own)
                        && decoder.decode(record) instanceof Received.Message message
                        && message.body() instanceof NodeMessage mine) {
                    if ((newest == null || mine.incarnation().isNewerThan(newest)) && isOf(mine.node(), record)) {
                        newest = mine.incarnation();
                    }
                    last = mine.incarnation().equals(newest) && mine instanceof Heartbeat ? record : last;
                }
            }
        }
        newestOwn = last == null ? null : verified(last);
        return Optional.ofNullable(newest);
    }

    /** Goes to the end of the log without reading it, for an incarnation that is resumed. */
    public void skipToEnd() {
        consumer.assign(List.of(LOG_PARTITION));
        consumer.seekToEnd(List.of(LOG_PARTITION));
        consumer.position(LOG_PARTITION);
    }

    /** Null if somebody else wrote it. */
    private KnownBeat verified(ConsumerRecord<byte[], byte[]> record) {
        return isOf(node, record)
                        && decoder.decode(record) instanceof Received.Message message
                        && message.body() instanceof Heartbeat beat
                ? new KnownBeat(beat.incarnation(), beat.seq(), record.offset())
                : null;
    }

    /** The newest beat of this node that {@link #readToEnd} found; empty if there is none. */
    public Optional<KnownBeat> newestOwn() {
        return Optional.ofNullable(newestOwn);
    }

    /** Only beats of the nodes of these settings are noted from now on, and only by the keys that they name. */
    public final void watch(ClusterSettings settings) {
        watched = new Watched(
                Set.copyOf(settings.nodes()),
                settings.areRecordsSigned() ? Optional.of(new RecordVerifier(settings)) : Optional.empty());
    }

    /** Testimony about what somebody else wrote would be worth nothing, and an incarnation of his would be a hindrance. */
    private boolean isOf(String writer, ConsumerRecord<byte[], byte[]> record) {
        Header signature = record.headers().lastHeader(SignedRecord.HEADER);
        return watched.verifier()
                .flatMap(verifier -> verifier.refusal(
                        writer, record.topic(), record.key(), record.value(), signature == null ? null : signature.value()))
                .isEmpty();
    }

    /** Goes on reading in a thread of its own until closed. Call after {@link #readToEnd} or {@link #skipToEnd}. */
    public void follow() {
        loop.begin();
    }

    private void readOn() {
        Iterable<ConsumerRecord<byte[], byte[]>> records = consumer.poll(POLL);
        // Read the clock after the records were there: a witness must not claim to have known them earlier.
        Duration seenAt = clock.now();
        records.forEach(record -> note(record, seenAt));
    }

    private void note(ConsumerRecord<byte[], byte[]> record, Duration seenAt) {
        if (decoder.decode(record) instanceof Received.Message message
                && message.body() instanceof Heartbeat beat
                && watched.nodes().contains(beat.node())) {
            if (beat.node().equals(node)) {
                heard.accept(beat, record.offset());
            } else if (isOf(beat.node(), record)) {
                seen.read(beat, record.offset(), seenAt);
                heard.accept(beat, record.offset());
            }
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
