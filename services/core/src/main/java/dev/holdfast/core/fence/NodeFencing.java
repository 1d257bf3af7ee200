package dev.holdfast.core.fence;

import dev.holdfast.core.sorted.Sorted;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * What the log knows about the power of a node.
 *
 * @param cut the open order; null if there is none
 * @param levels its levels, by name
 * @param test the test under way; null if there is none
 * @param off why its power may be off; null if no order can have switched it off
 * @param restoredAt log times of the last two times that it was switched on after a fence
 * @param bootedAt log time at which it last joined from another boot; null if it has not
 */
public record NodeFencing(
        CutOrder cut,
        Map<String, LevelState> levels,
        FenceTest test,
        PowerCut off,
        List<Duration> restoredAt,
        Duration bootedAt) {

    /** That of a node without levels. */
    public static final NodeFencing NONE = new NodeFencing(null, Map.of(), null, null, List.of(), null);

    public NodeFencing {
        levels = Sorted.map(levels);
        restoredAt = List.copyOf(restoredAt);
    }

    /** What is known of the level as it is set now. */
    public LevelState level(FenceLevel level) {
        LevelState known = levels.get(level.name());
        String digest = level.digest();
        return known != null && known.digest().equals(digest) ? known : LevelState.untested(digest);
    }

    /** Those of the node's levels that an order may name now, in their order. */
    public List<FenceLevel> usable(List<FenceLevel> set) {
        return set.stream().filter(level -> level(level).isUsable()).toList();
    }

    /** Why the node takes no guests because of its power; null if it may. */
    public String closed() {
        if (test != null) {
            return "in a test of its power fencing";
        }
        boolean byHand = off != null && off.purpose() == CutPurpose.BY_HAND;
        return byHand && (cut != null || isReadOff()) ? "being powered off" : null;
    }

    /** Whether an order's proof says that it has no power, and neither a new boot nor its heartbeats have said otherwise. */
    public boolean isReadOff() {
        LevelState proving = off == null || off.provenBy() == null ? null : levels.get(off.provenBy());
        return proving != null && proving.offAt() != null;
    }

    public NodeFencing withCut(CutOrder next) {
        return new NodeFencing(next, levels, test, off, restoredAt, bootedAt);
    }

    public NodeFencing withLevels(Map<String, LevelState> next) {
        return new NodeFencing(cut, next, test, off, restoredAt, bootedAt);
    }

    /** With that level changed; the same if there is no such level. */
    public NodeFencing withLevel(String name, UnaryOperator<LevelState> change) {
        Map<String, LevelState> next = new TreeMap<>(levels);
        next.computeIfPresent(name, (same, level) -> change.apply(level));
        return withLevels(next);
    }

    /** With every level changed. */
    public NodeFencing withEachLevel(UnaryOperator<LevelState> change) {
        Map<String, LevelState> next = new TreeMap<>(levels);
        next.replaceAll((name, level) -> change.apply(level));
        return withLevels(next);
    }

    public NodeFencing withTest(FenceTest next) {
        return new NodeFencing(cut, levels, next, off, restoredAt, bootedAt);
    }

    public NodeFencing withOff(PowerCut next) {
        return new NodeFencing(cut, levels, test, next, restoredAt, bootedAt);
    }

    public NodeFencing withRestoredAt(List<Duration> next) {
        return new NodeFencing(cut, levels, test, off, next, bootedAt);
    }

    public NodeFencing withBootedAt(Duration next) {
        return new NodeFencing(cut, levels, test, off, restoredAt, next);
    }
}
