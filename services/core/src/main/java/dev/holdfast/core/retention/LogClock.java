package dev.holdfast.core.retention;

import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.sorted.Sorted;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Log time since it was first counted, over months and whoever counts: the sum of what passed from one look at the heartbeat
 * log to the next. That is the K-th largest of what the voters' own beats say. A voter that began anew in between says
 * nothing until the look after, so the sum is never more than what has passed.
 *
 * @param now log time counted so far
 * @param beats the newest beat of each voter at the last look
 */
public record LogClock(Duration now, Map<String, Sent> beats) {

    /** Before the first look. */
    public static final LogClock BEGIN = new LogClock(Duration.ZERO, Map.of());

    public LogClock {
        beats = Sorted.map(beats);
    }

    /** When a beat was sent, by the clock of that incarnation alone. */
    public record Sent(Incarnation incarnation, Duration at) {}

    /**
     * The clock after one more look.
     *
     * @param newest newest beats of the log, of voters alone, in their order
     * @param voters how many the cluster has
     */
    public LogClock after(Collection<Heartbeat> newest, int voters) {
        Map<String, Sent> latest = new TreeMap<>();
        newest.forEach(beat -> latest.put(beat.node(), new Sent(beat.incarnation(), beat.sentAt())));
        List<Duration> passed = new ArrayList<>();
        latest.forEach((node, sent) -> {
            Sent before = beats.get(node);
            if (before != null && before.incarnation().equals(sent.incarnation())) {
                passed.add(sent.at().minus(before.at()));
            }
        });
        Duration proven = Majority.provenBy(Majority.witnesses(voters), passed);
        return new LogClock(proven.isNegative() ? now : now.plus(proven), latest);
    }

    /** One line, as {@code 86400000 a/1.2/5000 b/1.1/7000}: all in milliseconds. */
    public String text() {
        return now.toMillis() + beats.entrySet().stream()
                .map(beat -> " " + beat.getKey() + "/" + beat.getValue().incarnation() + "/" + beat.getValue().at().toMillis())
                .collect(Collectors.joining());
    }

    /** @throws IllegalArgumentException if that is no such line */
    public static LogClock parse(String text) {
        String[] words = text.split(" ");
        Map<String, Sent> beats = new TreeMap<>();
        for (int i = 1; i < words.length; i++) {
            String[] parts = words[i].split("/");
            if (parts.length != 3) {
                throw new IllegalArgumentException("'" + words[i] + "' is not NODE/INCARNATION/MILLISECONDS");
            }
            beats.put(parts[0], new Sent(Incarnation.parse(parts[1]), Duration.ofMillis(Long.parseLong(parts[2]))));
        }
        return new LogClock(Duration.ofMillis(Long.parseLong(words[0])), beats);
    }
}
