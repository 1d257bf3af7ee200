package dev.holdfast.core.fence;

import dev.holdfast.core.node.Timing;
import dev.holdfast.core.sorted.Sorted;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * How the power of each node is cut.
 *
 * @param patience how long a node is silent before it loses its power; null to follow the timing profile
 * @param powerOnAfter how long after the fence the node is switched on again; 0 if it stays off
 * @param retest when in each quarter the levels are tested again, such as "first sunday 03:00"; null for never
 * @param nodes the levels of each node, in the order in which they are tried
 */
public record FencingSettings(
        Duration patience, Duration powerOnAfter, String retest, Map<String, List<FenceLevel>> nodes) {

    public FencingSettings {
        nodes = Sorted.map(nodes);
    }

    /** These without the levels of nodes that are gone. */
    public FencingSettings withOnly(Predicate<String> isNode) {
        Map<String, List<FenceLevel>> kept = new TreeMap<>(nodes);
        kept.keySet().removeIf(isNode.negate());
        return new FencingSettings(patience, powerOnAfter, retest, kept);
    }

    /** The patience in force under that timing. */
    public Duration patienceFor(Timing timing) {
        return patience != null ? patience : defaultPatience(timing);
    }

    /** 1 s for profile quick and for a lease up to that of fast; otherwise 60 % of the lease: default 6 s, careful 12 s. */
    public static Duration defaultPatience(Timing timing) {
        boolean hasty = timing.isQuick() || timing.lease().compareTo(Timing.FAST.lease()) <= 0;
        return hasty ? Duration.ofSeconds(1) : Duration.ofMillis(timing.lease().toMillis() * 3 / 5);
    }

    /** The levels of that node with those names, in the order in which they are tried. */
    public List<FenceLevel> levels(String node, List<String> names) {
        return levelsOf(node).stream()
                .filter(level -> names.contains(level.name()))
                .toList();
    }

    /** The level of that node with that name. */
    public Optional<FenceLevel> level(String node, String name) {
        return levelsOf(node).stream()
                .filter(level -> level.name().equals(name))
                .findFirst();
    }

    /** The levels of that node; empty if it has none. */
    public List<FenceLevel> levelsOf(String node) {
        return nodes.getOrDefault(node, List.of());
    }
}
