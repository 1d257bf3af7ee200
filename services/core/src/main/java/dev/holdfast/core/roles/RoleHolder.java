package dev.holdfast.core.roles;

import dev.holdfast.core.node.Timing;

/** A service that can hold leading roles: the broker, or the quorum service. It knows nothing of the other. */
public interface RoleHolder {

    /** Those of this service, and whether it is in sync. Answers at once. */
    NodeRoles held();

    /** Does its part in a move, and returns when that is over. Another service's part is ignored. */
    void play(RolePart part) throws InterruptedException;

    /** Finds out whether it is in sync, if that costs a request. */
    default void measure() {}

    /** That timing is in force. */
    default void follow(Timing timing) {}
}
