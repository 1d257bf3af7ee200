package dev.holdfast.view.fence;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelReading;
import dev.holdfast.core.fence.LevelState;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.health.FenceFindings;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.state.NodeState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One fence level of a node, with what the log knows of it.
 *
 * @param level null in the one row of a node that has none
 * @param state null in that row
 */
public record LevelRow(String node, FenceLevel level, LevelState state) {

    /** The rows of a node; at least one. */
    public static List<LevelRow> of(ClusterSettings settings, NodeState node) {
        List<FenceLevel> levels = settings.levelsOf(node.name());
        return levels.isEmpty()
                ? List.of(new LevelRow(node.name(), null, null))
                : levels.stream()
                        .map(level -> new LevelRow(
                                node.name(), level, node.fencingOrNone().level(level)))
                        .toList();
    }

    public boolean isSet() {
        return level != null;
    }

    public boolean works() {
        return isSet() && FenceFindings.works(node, state);
    }

    /** The newest readings of the other nodes, by reader. A node's own only names its BMC. */
    public Map<String, LevelReading> readings() {
        Map<String, LevelReading> readings = new TreeMap<>(isSet() ? state.readings() : Map.of());
        readings.remove(node);
        return readings;
    }

    /** The nodes whose newest reading gave an answer, or those whose did not. */
    public List<String> readers(boolean answered) {
        return readings().entrySet().stream()
                .filter(reading -> reading.getValue().power() != Power.UNKNOWN == answered)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The newest reading that gave an answer. */
    public Optional<LevelReading> newest() {
        return readings().values().stream()
                .filter(reading -> reading.power() != Power.UNKNOWN)
                .max(Comparator.comparing(LevelReading::loggedAt).thenComparing(LevelReading::at));
    }

    /** What went wrong for each reader, such as {@code c: no answer from 10.77.9.12 within 5 s}. */
    public List<String> failures() {
        return readers(false).stream()
                .map(reader -> reader + ": " + readings().get(reader).detail())
                .toList();
    }

    /** Why it would not cut the node now; null if it would. */
    public String whyNot() {
        if (works()) {
            return null;
        }
        if (!isSet()) {
            return "no level is set";
        }
        if (readers(true).isEmpty() && !failures().isEmpty()) {
            return String.join("; ", failures());
        }
        return state.isUsable() ? "no other node reads its power as on" : state.whyNotUsed();
    }

    /** The row with only those readings. */
    public LevelRow withReadings(Map<String, LevelReading> readings) {
        return isSet() ? new LevelRow(node, level, state.withReadings(readings)) : this;
    }
}
