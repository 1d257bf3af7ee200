package dev.holdfast.core.decide;

import dev.holdfast.core.state.ClusterState;

/**
 * Whether the rules apply that older releases did not have. A replay must not apply them to what such a release decided, and an
 * older node must be able to read all that is decided. So they apply from the first {@code ReadinessReport} on: no node can write
 * one before its schema is in force.
 */
public final class Rules {

    private Rules() {}

    public static boolean areCurrent(ClusterState state) {
        return state.hasCurrentRules();
    }
}
