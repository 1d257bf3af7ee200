package dev.holdfast.core.decide.fencing;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.message.FenceCheck;
import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.message.PowerOnReport;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.List;

/**
 * Power fencing, as docs/protocol-extensions.md states it. It runs after R6, which never waits for it (F1). What an agent said
 * is read first; every further step follows from the state alone.
 */
final class PowerRules {

    /** Added to the time limit of an order: its way to the node, the way of the answer, and one step of the log clock. */
    static final Duration GRACE = Duration.ofSeconds(2);

    private PowerRules() {}

    static void run(Turn turn) {
        switch (turn.input().body()) {
            case FenceReport report -> PowerCuts.answered(turn, report);
            case FenceCheck check -> LevelVerification.filed(turn, check);
            case PowerOnReport report -> PowerOnRules.answered(turn, report);
            default -> {}
        }
        for (NodeState node : turn.state().nodes().values()) {
            if (node.fencing() != null) {
                LevelVerification.run(turn, node.name());
                PowerCuts.run(turn, node.name());
                FenceTests.run(turn, node.name());
                PowerOnRules.run(turn, node.name());
            }
        }
    }

    static List<String> names(List<FenceLevel> levels) {
        return levels.stream().map(FenceLevel::name).toList();
    }

    /** Whether more log time than that has passed since then. */
    static boolean passed(ClusterState state, Duration since, Duration limit) {
        return state.clock().now().minus(since).compareTo(limit) > 0;
    }

    /** Whether the input is a heartbeat of that node, and was accepted. */
    static boolean beatsNow(Turn turn, NodeState node) {
        return turn.input().heartbeatLog()
                && node.isLive()
                && node.lastSeq() >= 0
                && node.lastOffset() == turn.input().at().offset();
    }

    static void refuse(Turn turn, Reason reason) {
        turn.decide(
                Rule.R7_IGNORED,
                reason,
                text -> new ClusterEvent.RecordRefused(
                        turn.input().at().topic(), turn.input().at().offset(), text));
    }
}
