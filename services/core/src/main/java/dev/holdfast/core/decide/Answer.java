package dev.holdfast.core.decide;

import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;

/** The answer to a command. */
public record Answer(boolean accepted, Reason reason) {

    public static Answer yes(Reason reason) {
        return new Answer(true, reason);
    }

    public static Answer no(Reason reason) {
        return new Answer(false, reason);
    }

    public static Reason noNode(ClusterState state, String name) {
        return Reason.of(
                "no-such-node",
                "no node '%s'; the nodes are %s",
                name,
                state.settings().nodes());
    }

    /** Decides it as the answer to that command. */
    public void give(Turn turn, String commandId, String target) {
        turn.decide(Rule.OPERATOR, reason, text -> new ClusterEvent.CommandAnswered(commandId, target, accepted, text));
    }
}
