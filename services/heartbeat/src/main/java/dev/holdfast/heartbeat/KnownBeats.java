package dev.holdfast.heartbeat;

import dev.holdfast.core.agent.FilingRule;
import dev.holdfast.core.agent.KnownBeat;
import dev.holdfast.core.node.Incarnation;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The newest beat of each node that this one knows to have stood on the log: its own, and what it has read of the others. */
public record KnownBeats(Map<String, KnownBeat> byNode) {

    public static final KnownBeats NONE = new KnownBeats(Map.of());

    public KnownBeats {
        byNode = Map.copyOf(byNode);
    }

    public Optional<KnownBeat> of(String node) {
        return Optional.ofNullable(byNode.get(node));
    }

    /** With that one, unless a newer one of its node is known. */
    public KnownBeats with(String node, KnownBeat beat) {
        KnownBeat known = byNode.get(node);
        if (known != null && !beat.isNewerThan(known)) {
            return this;
        }
        Map<String, KnownBeat> next = new TreeMap<>(byNode);
        next.put(node, beat);
        return new KnownBeats(next);
    }

    KnownBeats without(String node) {
        Map<String, KnownBeat> next = new TreeMap<>(byNode);
        next.remove(node);
        return new KnownBeats(next);
    }

    /** Whether a node has another incarnation than in those, or has gone on for as long as may pass between two filings. */
    public boolean isNewsAfter(KnownBeats filed) {
        return byNode.entrySet().stream()
                .anyMatch(each -> FilingRule.isDue(filed.byNode.get(each.getKey()), each.getValue()));
    }

    /** One line for each node: {@code name incarnation number offset}. */
    public String text() {
        return new TreeMap<>(byNode).entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue().incarnation() + " " + each.getValue().seq() + " "
                        + each.getValue().offset() + "\n")
                .collect(Collectors.joining());
    }

    /** @throws IllegalArgumentException if {@link #text} did not write it */
    public static KnownBeats parse(String text) {
        Map<String, KnownBeat> beats = new TreeMap<>();
        for (String line : text.lines().toList()) {
            String[] parts = line.split(" ");
            if (parts.length != 4) {
                throw new IllegalArgumentException("line '" + line + "' must have four fields: node, incarnation, number, offset");
            }
            beats.put(parts[0], new KnownBeat(
                    Incarnation.parse(parts[1]), Long.parseLong(parts[2]), Long.parseLong(parts[3])));
        }
        return new KnownBeats(beats);
    }
}
