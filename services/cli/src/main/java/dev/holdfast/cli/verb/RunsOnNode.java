package dev.holdfast.cli.verb;

import org.jspecify.annotations.NullMarked;

/**
 * A command that a node may run for its caller, which is several times as fast. It asks no question, opens no file that its arguments
 * name, needs little memory, and reaches the cluster through {@link Verb#access} alone.
 */
@NullMarked
public interface RunsOnNode {
    /** Whether that holds with the options that were given. */
    default boolean mayRunOnNode() {
        return true;
    }
}
