package dev.holdfast.core.decide;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.NodeState;

/** The test of a watchdog device. */
final class WatchdogRules {

    private WatchdogRules() {}

    static Commands.Answer answer(Turn turn, NodeState node, OperatorCommand command) {
        return Commands.Answer.no("not available");
    }

    static void run(Turn turn) {}
}
