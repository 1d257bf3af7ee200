package dev.holdfast.core.fold;

import dev.holdfast.core.event.RoleEvent;
import dev.holdfast.core.roles.RoleMove;
import dev.holdfast.core.roles.RoleRest;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;

/** Applies a {@link RoleEvent}. */
final class RoleFold {

    private RoleFold() {}

    static ClusterState apply(ClusterState state, RoleEvent event) {
        NodeState node = state.node(event.node());
        if (node.roles() == null) {
            throw new IllegalStateException(node.name() + " never named its roles: " + event.summary());
        }
        Duration now = state.clock().now();
        return switch (event) {
            case RoleEvent.MoveRoles move ->
                state.withNode(node.withRoles(node.roles().withMove(new RoleMove(move.role(), move.to(), now))));
            case RoleEvent.RolesMoveEnded ended ->
                resting(
                        state.withNode(node.withRoles(node.roles().withMove(null))),
                        node.roles().rest().after(ended.moved(), now));
        };
    }

    /** The pause is the cluster's, so every voter keeps it. */
    private static ClusterState resting(ClusterState state, RoleRest rest) {
        ClusterState next = state;
        for (NodeState node : state.nodes().values()) {
            if (node.roles() != null) {
                next = next.withNode(node.withRoles(node.roles().withRest(rest)));
            }
        }
        return next;
    }
}
