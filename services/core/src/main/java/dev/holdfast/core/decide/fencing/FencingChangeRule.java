package dev.holdfast.core.decide.fencing;

import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FencingSettingsRule;
import dev.holdfast.core.fence.NodeFencing;
import dev.holdfast.core.fence.PowerCut;
import dev.holdfast.core.guest.Violation;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import java.util.List;

/** Which power fencing may come into force, whoever wrote it. An order names levels by name, so they stay while it is open. */
public final class FencingChangeRule {

    private FencingChangeRule() {}

    /** Why the power fencing of these settings does not come into force; null if it does. */
    public static String refusalOf(ClusterState state, ClusterSettings next) {
        List<Violation> violations =
                next.fencing() == null ? List.of() : FencingSettingsRule.violations(next.fencing(), next.nodes());
        if (!violations.isEmpty()) {
            return "fencing." + violations.getFirst();
        }
        for (NodeState node : state.nodes().values()) {
            List<FenceLevel> levels =
                    next.fencing() == null ? List.of() : next.fencing().levelsOf(node.name());
            String busy = waitsForPower(node) ? node.name() + " is yet to be switched on" : FenceCommands.busy(node);
            if (busy != null && !levels.equals(PowerRules.levelsOf(state, node.name()))) {
                return busy + ": its levels cannot change now; ask again when that is over";
            }
        }
        return null;
    }

    /** Other levels would leave it off, or switch on another outlet than the one that was cut. */
    private static boolean waitsForPower(NodeState node) {
        PowerCut off = NodeFencing.of(node).off();
        return node.liveness() == Liveness.FENCED && off != null && off.leftOff() == null;
    }
}
