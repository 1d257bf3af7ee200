package dev.holdfast.view.read;

import dev.holdfast.schemas.Topic;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** What was asked and what was decided. For one thread; to be closed. */
public final class Timeline implements AutoCloseable {

    private static final Topic[] TOPICS = {TopicCatalogue.CLUSTER_EVENTS, TopicCatalogue.OPERATOR_COMMANDS};

    private final TopicTail tail;

    private Timeline(TopicTail tail) {
        this.tail = tail;
    }

    /** From so many records before the end of each topic. */
    public static Timeline fromLast(ClusterAccess access, long records) {
        return open(access.tail(TOPICS), tail -> tail.fromLast(records));
    }

    /** What happens from now on; the place is fixed when this returns. */
    public static Timeline fromNow(ClusterAccess access) {
        return open(access.tail(TOPICS), TopicTail::fromEnd);
    }

    /** As {@link #fromLast}, for a reader that stays: see {@link ClusterAccess#follow}. */
    public static Timeline following(ClusterAccess access, long records) {
        return open(access.follow(TOPICS), tail -> tail.fromLast(records));
    }

    private static Timeline open(TopicTail tail, Function<TopicTail, TopicTail> place) {
        try {
            return new Timeline(place.apply(tail));
        } catch (RuntimeException failed) {
            tail.close();
            throw failed;
        }
    }

    /** Everything up to now, decisions in their order and requests among them by the brokers' clocks. */
    public List<Occurrence> readToEnd() {
        List<Occurrence> all = new ArrayList<>();
        tail.readToEnd(received -> Occurrence.of(received).ifPresent(all::add));
        all.sort(Comparator.comparing(Occurrence::at));
        return all;
    }

    /** What came within that time. */
    public List<Occurrence> poll(Duration atMost) {
        return tail.poll(atMost).stream().flatMap(received -> Occurrence.of(received).stream()).toList();
    }

    @Override
    public void close() {
        tail.close();
    }
}
