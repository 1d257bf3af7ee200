package dev.holdfast.node.service;

import dev.holdfast.core.roles.NodeRoles;
import jakarta.inject.Singleton;

/** The leading roles of this node, from memory, for its heartbeats. */
@Singleton
final class HeldRoles {

    private volatile NodeRoles newest;

    void set(NodeRoles found) {
        newest = found;
    }

    /** Null while they are not known. */
    NodeRoles newest() {
        return newest;
    }
}
