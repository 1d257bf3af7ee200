package dev.holdfast.core.roles;

/**
 * What the log knows about the leading roles of a node.
 *
 * @param held as its heartbeats said last
 */
public record RoleState(NodeRoles held) {
}
