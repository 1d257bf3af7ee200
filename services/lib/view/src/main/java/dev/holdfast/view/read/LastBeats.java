package dev.holdfast.view.read;

import dev.holdfast.core.message.Heartbeat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The last beat of each node near the end of the heartbeat log, and how old it is by the testimony of the others: no
 * clock is compared with a clock of another node.
 */
public final class LastBeats {

    /** At two beats a second and node this is four minutes of two nodes, longer than a cold start waits for the third. */
    public static final long RECORDS = 1000;

    private final Map<String, Beat> newest = new HashMap<>();
    private final Map<String, Heartbeat> first = new HashMap<>();
    private final List<Beat> all = new ArrayList<>();

    /**
     * A beat on the log.
     *
     * @param offset where it stands
     */
    public record Beat(Heartbeat beat, long offset) {}

    /** Reads the end of the log. */
    public static LastBeats read(ClusterAccess access) {
        try (BeatTail tail = BeatTail.open(access)) {
            return tail.beats();
        }
    }

    /** These and no others. */
    public static LastBeats of(List<Beat> newest) {
        LastBeats beats = new LastBeats();
        newest.forEach(each -> beats.add(each.beat(), each.offset()));
        return beats;
    }

    void add(Heartbeat beat, long offset) {
        newest.put(beat.node(), new Beat(beat, offset));
        all.add(new Beat(beat, offset));
        first.merge(beat.node(), beat, (known, next) -> known.incarnation().equals(next.incarnation()) ? known : next);
    }

    /** The node's last beat; empty if it has none near the end of the log. */
    public Optional<Beat> of(String node) {
        return Optional.ofNullable(newest.get(node));
    }

    /** How long the node's present incarnation has beaten, as far as it stands near the end of the log. */
    public Duration lived(String node) {
        return of(node).map(last -> last.beat().sentAt().minus(first.get(node).sentAt())).orElse(Duration.ZERO);
    }

    /**
     * How long ago another node read this node's last beat, by that node's own clock and up to its own last beat; the
     * longest of these. Empty if no other node has read it.
     */
    public Optional<Duration> age(String node) {
        Beat subject = newest.get(node);
        if (subject == null) {
            return Optional.empty();
        }
        return newest.values().stream()
                .map(Beat::beat)
                .filter(witness -> !witness.node().equals(node))
                .filter(witness -> sawExactly(witness, node, subject.offset()))
                .map(witness -> witness.sentAt().minus(witness.seen().get(node).seenAt()))
                .max(Duration::compareTo);
    }

    /**
     * For how long a beat after that offset has stood on the log, at least. A node counts from when it knew of one, so the time in
     * which it was silent or its beats were on their way is left out.
     */
    public Duration since(long offset) {
        return all.stream()
                .filter(each -> each.beat().ackedOffset() > offset)
                .map(each -> elapsed(each, newest.get(each.beat().node())))
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    /** Clocks of two incarnations cannot be compared. */
    private static Duration elapsed(Beat from, Beat to) {
        return from.beat().incarnation().equals(to.beat().incarnation())
                ? to.beat().sentAt().minus(from.beat().sentAt())
                : Duration.ZERO;
    }

    /** How many beats were written after this node's last one; empty if it has none near the end of the log. */
    public Optional<Long> behind(String node) {
        return of(node).map(subject -> newest.values().stream().mapToLong(Beat::offset).max().getAsLong() - subject.offset());
    }

    private static boolean sawExactly(Heartbeat witness, String node, long offset) {
        Heartbeat.Seen seen = witness.seen().get(node);
        return seen != null && seen.offset() == offset;
    }
}
