/**
 * What a node does about a synchronous mirror, as a pure state machine. Begin at {@code Mirroring}. What the log
 * records of a mirror is in {@code core.copy}.
 */
package dev.holdfast.core.mirror;
