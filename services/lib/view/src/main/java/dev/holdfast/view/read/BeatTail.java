package dev.holdfast.view.read;

import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.encoding.Received;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * The end of the heartbeat log, and whether it moves. That is seen by watching it: clocks of two machines are compared only
 * if nothing comes. For one thread; to be closed.
 */
public final class BeatTail implements AutoCloseable {

    /** With three nodes one comes every 170 ms; a log on which none comes for so long stands still. */
    public static final Duration WATCHED = Duration.ofSeconds(2);

    private static final Duration POLL = Duration.ofMillis(100);

    /** Whoever finds a newer one has read the topic of another cluster, or a clock is wrong. */
    private static final Duration OLDEST = Duration.ofDays(30);

    private final TopicTail tail;
    private final Optional<WarmNode> node;
    private final LastBeats beats = new LastBeats();
    private Instant newestAt;
    private boolean moved;

    private BeatTail(TopicTail tail, Optional<WarmNode> node) {
        this.tail = tail;
        this.node = node;
    }

    /** Reads the newest heartbeats. */
    public static BeatTail open(ClusterAccess access) {
        BeatTail beats = new BeatTail(access.tail(TopicCatalogue.NODE_HEARTBEATS), access.warm());
        try {
            beats.tail.fromLast(LastBeats.RECORDS).readToEnd(beats::take);
            return beats;
        } catch (RuntimeException failed) {
            beats.close();
            throw failed;
        }
    }

    private void take(Received received) {
        if (received instanceof Received.Message message && message.body() instanceof Heartbeat beat) {
            beats.add(beat, message.origin().offset());
            newestAt = message.origin().recordedAt();
            moved = true;
        }
    }

    /** The newest of each node, with those that {@link #age} saw. */
    public LastBeats beats() {
        return beats;
    }

    /**
     * The time since the newest heartbeat: zero if one came since the others were read, else by the clocks; null if these do
     * not tell. Waits for one for up to two seconds.
     */
    public Duration age() {
        if (node.filter(WarmNode::hasJustReadHeartbeat).isPresent()) {
            tail.readToEnd(this::take);
            return Duration.ZERO;
        }
        moved = false;
        long begun = System.nanoTime();
        while (!moved && System.nanoTime() - begun < WATCHED.toNanos()) {
            tail.poll(POLL).forEach(this::take);
        }
        return moved ? Duration.ZERO : byClocks(newestAt, InstantSource.system().instant(), WATCHED);
    }

    /** @param watched for how long nothing came: a clock that says less is wrong */
    public static Duration byClocks(Instant newest, Instant now, Duration watched) {
        Duration age = newest == null ? null : Duration.between(newest, now);
        return age == null || age.compareTo(watched) < 0 || age.compareTo(OLDEST) > 0 ? null : age;
    }

    @Override
    public void close() {
        tail.close();
    }
}
