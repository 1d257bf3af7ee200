package dev.holdfast.core.state;

import dev.holdfast.core.event.RoleEvent;

/** Applies a {@link RoleEvent}. */
final class RoleFold {

    private RoleFold() {}

    static ClusterState apply(ClusterState state, RoleEvent event) {
        return state;
    }
}
