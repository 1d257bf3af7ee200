package dev.holdfast.backup.work;

import java.time.Duration;

/** What is left of this node's lease, for as long as a proof runs. */
@FunctionalInterface
public interface LeaseMargin extends AutoCloseable {

    /** Answers at once. */
    Duration left();

    @Override
    default void close() {}
}
