package dev.holdfast.core.agent;

import dev.holdfast.core.event.NodeEvent.NodeFenced;
import dev.holdfast.core.guard.Lapse;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Replaced;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the heartbeat service learns about its incarnation. */
@NullMarked
public sealed interface IncarnationInput {

    /** @param known this node, as the log has it */
    record LogRead(NodeState known) implements IncarnationInput {}

    /** The guard has handed over an incarnation whose process had ended. */
    record GuardHolds(Incarnation incarnation) implements IncarnationInput {}

    /** The guard has no incarnation to resume. */
    record GuardHoldsNone() implements IncarnationInput {}

    /** The node's disk agrees with the log. See {@link IncarnationRule#next}. */
    record PastRead(
            IncarnationRule.Machine host,
            @Nullable Incarnation onLog,
            @Nullable Replaced replaced) implements IncarnationInput {}

    /** The node's disk is an older image. */
    record DiskWentBack(String why) implements IncarnationInput {}

    /** The node must not begin, for example because the log is an older one, or another host has become this node. */
    record Unfit(String why, boolean isProvisional) implements IncarnationInput {}

    /** @param isQuiet whether the guard holds no lease, and has proven all guests dead */
    record GuardChecked(boolean isArmed, boolean isQuiet) implements IncarnationInput {}

    /** The service has found by itself that the lease is over, or must not be kept. */
    record LeaseLost(Lapsed.Reason reason, String detail) implements IncarnationInput {}

    /** The guard kills the guests. */
    record GuardExpired(Lapse cause, String detail) implements IncarnationInput {}

    /** The connection to the guard has ended. */
    record GuardLost(String why) implements IncarnationInput {}

    /** The log has fenced an incarnation of this node. */
    record Fenced(NodeFenced fence) implements IncarnationInput {}

    /** The node is to be stopped in order. */
    record Stop(String why) implements IncarnationInput {}

    /** @param isDisarmed whether the guard has no guest and no lease now */
    record GuestsEnded(boolean isDisarmed) implements IncarnationInput {}
}
