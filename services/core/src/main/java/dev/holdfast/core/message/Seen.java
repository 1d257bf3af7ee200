package dev.holdfast.core.message;

import dev.holdfast.core.node.Incarnation;
import java.time.Duration;

/**
 * What a person saw when asking. {@code SeenRule} makes it, and says which changes refuse the command.
 *
 * @param node null unless the request is about a node that has sent a heartbeat
 * @param guest null unless the request is about a guest that exists
 */
public record Seen(String clusterId, Node node, Guest guest) {

    /**
     * The newest heartbeat of a node.
     *
     * @param sentAt the node's witness clock in it
     */
    public record Node(Incarnation incarnation, Duration sentAt) {}

    /**
     * A guest.
     *
     * @param epoch of its newest start; 0 if it was never started
     * @param node where it runs, or ran last; null for nowhere yet
     * @param snapshot id of what a failover would promote; null if there is none, or the request is no AcceptLoss
     * @param loss what promoting that would lose; null if it is unknown, or there is no snapshot
     */
    public record Guest(long epoch, String node, String snapshot, Duration loss) {}
}
