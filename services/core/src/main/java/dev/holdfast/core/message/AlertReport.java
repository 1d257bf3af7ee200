package dev.holdfast.core.message;

import dev.holdfast.core.node.Incarnation;
import java.time.Instant;

/**
 * What became of an {@code AlertOrdered}, on {@code fence.reports} under the name of the node that was to send it.
 *
 * @param attempt as in the order
 * @param detail where the message went, or why it did not; without secrets
 * @param at the node's wall clock, for people
 */
public record AlertReport(
        String node, Incarnation incarnation, String messageId, int attempt, boolean sent, String detail, Instant at)
        implements Message {

    @Override
    public String summary() {
        return node + (sent ? " sent alert " : " could not send alert ") + messageId + ": " + detail;
    }
}
