package dev.holdfast.view.fence;

import dev.holdfast.core.fence.CutOrder;
import dev.holdfast.core.fence.FenceTest;
import dev.holdfast.core.fence.FenceTestStage;
import dev.holdfast.core.fence.FencingSettings;
import dev.holdfast.core.fence.NodeFencing;
import dev.holdfast.core.fence.PowerCut;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Span;
import java.util.List;

/** What happens to the power of a node, and how power fencing is set. */
public final class PowerWords {

    private PowerWords() {}

    /** Such as {@code being cut by b}; null if nothing happens to it. */
    public static String now(NodeState node) {
        NodeFencing fencing = node.fencingOrNone();
        PowerCut off = fencing.off();
        if (fencing.cut() != null) {
            return "being cut by " + fencing.cut().by();
        }
        if (off != null && off.openOn() != null) {
            return "being switched on by " + off.openOn().by();
        }
        if (fencing.test() != null) {
            return stage(fencing.test().stage());
        }
        if (off == null) {
            return null;
        }
        return off.proof() == null || node.isLive() ? "power may be off" : "powered off";
    }

    /** What a test does in that stage. */
    public static String stage(FenceTestStage stage) {
        return switch (stage) {
            case MOVING -> "its guests move away";
            case CUTTING -> "its power is being cut";
            case WATCHING -> "it must fall silent";
            case SWITCHING_ON -> "its power is being switched on";
            case REJOINING -> "it must boot and join";
        };
    }

    /** For programs; null if power fencing was never set for the node. */
    public static Fields fields(NodeState node) {
        NodeFencing fencing = node.fencing();
        if (fencing == null) {
            return null;
        }
        CutOrder cut = fencing.cut();
        FenceTest test = fencing.test();
        return Fields.of("says", now(node))
                .and("order", cut == null ? null : cut.number())
                .and("cutBy", cut == null ? null : cut.by())
                .and("testLevel", test == null ? null : test.level())
                .and("testStage", test == null ? null : test.stage())
                .and("mayBeOff", fencing.off() != null)
                .and("leftOff", fencing.off() == null ? null : fencing.off().leftOff());
    }

    /** The settings of power fencing, without the levels; only {@code powerFencing} if it is off. */
    public static Fields fields(ClusterSettings settings) {
        FencingSettings fencing = settings.fencing();
        if (fencing == null) {
            return Fields.of("powerFencing", false);
        }
        return Fields.of("powerFencing", true)
                .and("fencedNodes", List.copyOf(fencing.nodes().keySet()))
                .and("patience", fencing.patienceFor(settings.timing()))
                .and("powerOnAfter", fencing.powerOnAfter().isZero() ? null : fencing.powerOnAfter())
                .and("retest", fencing.retest());
    }

    /** The same in a sentence. */
    public static String sentence(ClusterSettings settings) {
        FencingSettings fencing = settings.fencing();
        if (fencing == null) {
            return "Power fencing is off: a node is fenced after "
                    + Span.of(settings.timing().silenceUntilFenced()) + " of silence.";
        }
        return "A suspect node loses its power after " + Span.of(fencing.patienceFor(settings.timing()))
                + " of silence, and "
                + (fencing.powerOnAfter().isZero()
                        ? "stays off"
                        : "is switched on " + Span.of(fencing.powerOnAfter()) + " after its fence")
                + ". "
                + (fencing.retest() == null
                        ? "No retest is set."
                        : "Retest in each quarter: " + fencing.retest() + ".");
    }

    /** Whether a silence of that node would cut its power now. */
    public static boolean canBeCut(ClusterSettings settings, NodeState node) {
        return LevelRow.of(settings, node).stream().anyMatch(LevelRow::works);
    }
}
