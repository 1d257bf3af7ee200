/** The leading roles of a voter: finds which it holds, and carries out the moves that the log has decided. */
package dev.holdfast.node.roles;
