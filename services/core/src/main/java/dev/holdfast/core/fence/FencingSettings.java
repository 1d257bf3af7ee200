package dev.holdfast.core.fence;

import dev.holdfast.core.state.Sorted;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
public record FencingSettings(Duration patience, Duration powerOnAfter, String retest, Map<String, List<FenceLevel>> nodes) {

    public FencingSettings {
        nodes = Sorted.map(nodes);
    }

    /** These without the levels of nodes that are gone. */
    public FencingSettings withOnly(Predicate<String> isNode) {
        Map<String, List<FenceLevel>> kept = new TreeMap<>(nodes);
        kept.keySet().removeIf(isNode.negate());
        return new FencingSettings(patience, powerOnAfter, retest, kept);
    }

    /** The levels of that node; empty if it has none. */
    public List<FenceLevel> levelsOf(String node) {
        return nodes.getOrDefault(node, List.of());
    }
}
