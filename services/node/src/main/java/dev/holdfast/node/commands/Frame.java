package dev.holdfast.node.commands;

/**
 * What a node sends to the caller of a command, by its position. Until the caller has confirmed {@link #READY}, the command has shown
 * and changed nothing, and the caller may run it elsewhere. A node declines by closing the connection.
 */
public enum Frame {
    /** The node lives. It comes twice a second. */
    WORKING,
    /** The caller confirms it with one byte. */
    READY,
    /** A length and that many bytes of UTF-8 follow. */
    OUT,
    ERR,
    /** The exit code follows. */
    EXIT
}
