package dev.holdfast.core.decide.membership;

import dev.holdfast.core.fence.FencingSettingsRule;
import dev.holdfast.core.fence.NodeFencing;
import dev.holdfast.core.fence.PowerCut;
import dev.holdfast.core.guest.Violation;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import java.util.List;

/** Which power fencing may come into force, whoever wrote it. An order names levels by name, so they stay while it is open. */
public final class FencingChangeRule {

    private FencingChangeRule() {}

    /** Why the power fencing of these settings does not come into force; null if it does. */
    public static Reason refusalOf(ClusterState state, ClusterSettings next) {
        List<Violation> violations =
                next.fencing() == null ? List.of() : FencingSettingsRule.violations(next.fencing(), next.nodes());
        if (!violations.isEmpty()) {
            return Reason.of("fencing-invalid", "fencing.%s", violations.getFirst());
        }
        for (NodeState node : state.nodes().values()) {
            Reason busy = waitsForPower(node)
                    ? Reason.of("power-on-pending", "%s is yet to be switched on", node.name())
                    : busy(node);
            if (busy != null
                    && !next.levelsOf(node.name()).equals(state.settings().levelsOf(node.name()))) {
                return Reason.of(
                        "levels-in-use", "%s: its levels cannot change now; ask again when that is over", busy);
            }
        }
        return null;
    }

    /** Other levels would leave it off, or switch on another outlet than the one that was cut. */
    private static boolean waitsForPower(NodeState node) {
        PowerCut off = node.fencingOrNone().off();
        return node.liveness() == Liveness.FENCED && off != null && off.leftOff() == null;
    }

    /** What is under way for the power of that node; null if nothing is. */
    public static Reason busy(NodeState node) {
        NodeFencing fencing = node.fencingOrNone();
        if (fencing.test() != null) {
            return Reason.of(
                    "fence-test-under-way",
                    "the test of %s of %s is under way",
                    fencing.test().level(),
                    node.name());
        }
        if (fencing.cut() != null) {
            return Reason.of(
                    "cut-under-way",
                    "%s is being cut by %s",
                    node.name(),
                    fencing.cut().by());
        }
        return fencing.off() != null && fencing.off().openOn() != null
                ? Reason.of(
                        "power-on-under-way",
                        "%s is being switched on by %s",
                        node.name(),
                        fencing.off().openOn().by())
                : null;
    }
}
