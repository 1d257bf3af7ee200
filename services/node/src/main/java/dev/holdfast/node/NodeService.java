package dev.holdfast.node;

import dev.holdfast.broker.BrokerKeeper;

/**
 * A part of a node that runs in the node process beside the broker: heartbeat, quorum, replication, recovery.
 *
 * <p>Services are started in order, and closed in the opposite order before the broker stops. The broker may not serve meanwhile.
 */
public interface NodeService extends AutoCloseable {
    /** For the log, e.g. {@code heartbeat}. */
    String name();

    /** Told before its start, if the broker runs in this process. */
    default void runsBeside(BrokerKeeper broker) {}

    /** Starts and returns; the work goes on in threads of its own. @throws RuntimeException if it cannot start */
    void start();

    /** Stops in an orderly way and returns when nothing of it runs any more. */
    @Override
    void close();

    /** The same, but the guests run on for the next process. */
    default void closeKeepingGuests() {
        close();
    }
}
