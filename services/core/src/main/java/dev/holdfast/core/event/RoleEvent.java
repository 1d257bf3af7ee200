package dev.holdfast.core.event;

import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.roles.LeadingRole;

/** A decision about the leading roles. None moves a guest. */
public sealed interface RoleEvent extends NodeEvent {

    /**
     * The node is to hand a leading role over.
     *
     * @param node the node that holds it
     * @param incarnation its incarnation
     * @param role which one
     * @param to the node that is to hold it
     * @param reason why
     */
    record MoveRoles(String node, Incarnation incarnation, LeadingRole role, String to, String reason)
            implements RoleEvent {

        @Override
        public String summary() {
            return node + " is to hand the role of " + role.words() + " to " + to + ": " + reason;
        }
    }

    /**
     * A move of a leading role is over.
     *
     * @param node the node that held it
     * @param moved whether the move reached its aim
     * @param result where the role is, or why it did not move
     */
    record RolesMoveEnded(String node, boolean moved, String result) implements RoleEvent {

        @Override
        public String summary() {
            return "move of a leading role from " + node + " is over: " + result;
        }
    }
}
