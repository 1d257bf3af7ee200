package dev.holdfast.core.health;

import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Majority;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The longest silence that each node came back from within the last day: how close a healthy node came to losing its power.
 *
 * <p>A silence is what two other nodes measured on a moving log, each from reading the node's last heartbeat. So a stall of the
 * log is none, and neither is a silence that ended with a new incarnation. No decision uses this.
 */
public final class LongestSilences {

    /** For so long a silence is remembered. */
    public static final Duration KEPT = Duration.ofHours(24);

    /** Silences are rounded down to this, so a node's list holds at most ten entries for each second of its longest. */
    private static final Duration STEP = Duration.ofMillis(100);

    /** The newest heartbeat of a node, and how much silence each witness has measured since. */
    private record Last(Heartbeat beat, long offset, Map<String, Duration> measured) {}

    private record Survived(Duration length, Duration endedAt) {}

    private final Supplier<Duration> clock;
    private final Map<String, Last> newest = new HashMap<>();

    /** By node, oldest first. Each is longer than all behind it. */
    private final Map<String, Deque<Survived>> survived = new HashMap<>();

    /** @param clock only goes forward */
    public LongestSilences(Supplier<Duration> clock) {
        this.clock = clock;
    }

    /** Takes the next heartbeat of the log. */
    public synchronized void read(Heartbeat beat, long offset) {
        Last before = newest.put(beat.node(), new Last(beat, offset, new HashMap<>()));
        if (before == null || !before.beat().incarnation().equals(beat.incarnation())) {
            return;
        }
        if (before.measured().size() >= Majority.WITNESSES) {
            keep(
                    beat.node(),
                    Majority.provenByWitnesses(List.copyOf(before.measured().values())));
        }
        // Heartbeats that are written into a stall all quote the same acknowledgement.
        if (beat.ackedOffset() > before.beat().ackedOffset()) {
            beat.seen().forEach((node, seen) -> testify(beat, newest.get(node), seen));
        }
    }

    /** The longest of each node that was heard; zero if it had none. */
    public synchronized Map<String, Duration> all() {
        Duration oldest = clock.get().minus(KEPT);
        Map<String, Duration> longest = new TreeMap<>();
        newest.keySet().forEach(node -> longest.put(node, Duration.ZERO));
        survived.forEach((node, silences) -> {
            silences.removeIf(silence -> silence.endedAt().compareTo(oldest) < 0);
            if (!silences.isEmpty()) {
                longest.put(node, silences.getFirst().length());
            }
        });
        return longest;
    }

    private static void testify(Heartbeat witness, Last subject, Heartbeat.Seen seen) {
        if (subject != null && seen.offset() == subject.offset() && witness.ackedOffset() > subject.offset()) {
            subject.measured().put(witness.node(), witness.sentAt().minus(seen.seenAt()));
        }
    }

    private void keep(String node, Duration silence) {
        Duration length = STEP.multipliedBy(silence.dividedBy(STEP));
        Deque<Survived> silences = survived.computeIfAbsent(node, _ -> new ArrayDeque<>());
        silences.removeIf(older -> older.length().compareTo(length) <= 0);
        silences.addLast(new Survived(length, clock.get()));
    }
}
