package dev.holdfast.node.backup;

import java.time.Duration;

/** What is left of this node's lease, for as long as a proof runs. */
@FunctionalInterface
interface LeaseMargin extends AutoCloseable {

    /** Answers at once. */
    Duration left();

    @Override
    default void close() {}
}
