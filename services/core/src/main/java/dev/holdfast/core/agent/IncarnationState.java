package dev.holdfast.core.agent;

import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.NodeState;
import org.jspecify.annotations.NullMarked;

/** Where one attempt to begin or resume an incarnation stands. {@link IncarnationLifecycle} has the transitions. */
@NullMarked
public sealed interface IncarnationState {

    /** A state in which the incarnation is known, and is not over. */
    sealed interface Current extends IncarnationState {

        Incarnation incarnation();
    }

    /** It waits for what the log says of this node. */
    record ReadingLog() implements IncarnationState {}

    /** It asks the guard whether an incarnation waits for its services. */
    record AskingGuard(NodeState known) implements IncarnationState {}

    /** It reads the node's past from the log and the disk, to choose the next incarnation. */
    record ReadingPast() implements IncarnationState {}

    /** It waits until the guard has proven all earlier guests dead. */
    record AwaitingGuard(Incarnation next) implements IncarnationState {}

    /** It takes over the guard's incarnation, and has sent no heartbeat yet. */
    record Resuming(Incarnation incarnation) implements Current {}

    /** It sends heartbeats. */
    record Running(Incarnation incarnation) implements Current {}

    /** The node is being stopped in order. It sends heartbeats until its guests have ended. */
    record Stopping(Incarnation incarnation, String why) implements Current {}

    /** The incarnation is over. Another attempt follows after a pause, unless the node was stopped. */
    record Ended(Lapsed.Reason reason, String detail) implements IncarnationState {}

    /** This attempt has sent no heartbeat. Another one follows at once. */
    record Failed(String why) implements IncarnationState {}

    /**
     * The node must not begin an incarnation.
     *
     * @param isProvisional whether that may pass without a person
     */
    record Refused(String why, boolean isProvisional) implements IncarnationState {}
}
