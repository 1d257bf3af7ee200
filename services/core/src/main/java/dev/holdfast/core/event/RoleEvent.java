package dev.holdfast.core.event;

import dev.holdfast.core.node.Incarnation;

/** A decision about the leading roles. None moves a guest. */
public sealed interface RoleEvent extends NodeEvent {

    /**
     * The node is to hand the leading roles over.
     *
     * @param node the node that holds them
     * @param incarnation its incarnation
     * @param to the node that is to hold them
     * @param reason why
     */
    record MoveRoles(String node, Incarnation incarnation, String to, String reason) implements RoleEvent {

        @Override
        public String summary() {
            return node + " is to hand the leading roles to " + to + ": " + reason;
        }
    }

    /**
     * A move of the leading roles is over.
     *
     * @param node the node that held them
     * @param moved whether they have left it
     * @param result where they are
     */
    record RolesMoveEnded(String node, boolean moved, String result) implements RoleEvent {

        @Override
        public String summary() {
            return "move of the leading roles from " + node + " is over: " + result;
        }
    }
}
