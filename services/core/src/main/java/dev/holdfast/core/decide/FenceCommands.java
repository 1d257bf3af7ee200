package dev.holdfast.core.decide;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.NodeState;

/** What people ask about the power of a node. */
final class FenceCommands {

    private FenceCommands() {}

    static Commands.Answer answer(Turn turn, NodeState node, OperatorCommand command) {
        return Commands.Answer.no("not available");
    }
}
