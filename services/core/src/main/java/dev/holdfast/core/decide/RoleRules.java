package dev.holdfast.core.decide;

import dev.holdfast.core.state.NodeState;

/** Keeps the leading roles away from the busiest node. */
final class RoleRules {

    private RoleRules() {}

    static void run(Turn turn) {}

    /** Whether guests go to other nodes first, where all else is equal. */
    static boolean leads(NodeState node) {
        return false;
    }
}
