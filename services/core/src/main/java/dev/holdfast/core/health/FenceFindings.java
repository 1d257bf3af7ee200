package dev.holdfast.core.health;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelState;
import dev.holdfast.core.fence.NodeFencing;
import dev.holdfast.core.fence.Power;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.state.NodeState;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What is not well with power fencing. All of it is a warning: a node that cannot be cut is still fenced by its silence.
 *
 * <p>Alerts are decided by these conditions and store these sentences, and a replay compares them: see {@link ClusterHealth}.
 */
public final class FenceFindings {

    private FenceFindings() {}

    /** Whether an order may name the level, and another node read the power as on the last time that it tried. */
    public static boolean works(String node, LevelState level) {
        return level.isUsable()
                && level.readings().entrySet().stream()
                        .anyMatch(reading -> !reading.getKey().equals(node)
                                && reading.getValue().power() == Power.ON);
    }

    /** None for a node that the settings give no level: that is the operator's choice. */
    static List<Finding> of(ClusterSettings settings, NodeState node) {
        List<FenceLevel> levels = settings.levelsOf(node.name());
        NodeFencing fencing = node.fencingOrNone();
        String name = node.name();
        if (levels.isEmpty() || fencing.test() != null) {
            return List.of();
        }
        if (fencing.off() != null && fencing.off().leftOff() != null) {
            return List.of(Finding.warning(
                    Finding.Area.FENCING,
                    name,
                    "Node " + name + " is not switched on again: "
                            + fencing.off().leftOff(),
                    "run './holdfast fence on " + name + "'"));
        }
        if (!node.isLive()
                || fencing.off() != null
                || levels.stream().anyMatch(level -> works(name, fencing.level(level)))) {
            return List.of();
        }
        String reasons = levels.stream()
                .map(level -> level.name() + ": " + whyNot(fencing.level(level)))
                .collect(Collectors.joining("; "));
        return List.of(Finding.warning(
                Finding.Area.FENCING,
                name,
                "Node " + name + " has no usable fence level: only its silence fences it (" + reasons + ")",
                "run './holdfast fence check " + name + "', then './holdfast fence test " + name + "'"));
    }

    private static String whyNot(LevelState level) {
        return level.isUsable() ? "no other node reads its power as on" : level.whyNotUsed();
    }
}
