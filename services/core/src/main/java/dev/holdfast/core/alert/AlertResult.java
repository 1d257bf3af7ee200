package dev.holdfast.core.alert;

import java.time.Duration;
import java.time.Instant;

/**
 * What became of one attempt to send a message.
 *
 * @param commandId id of the command that asked for a test; null for any other message
 * @param subject of the message
 * @param detail where it went, or why it did not; free text
 * @param at the node's wall clock, for people; null if the node did not report
 * @param retryIn log time until the next attempt; null if the message is sent or given up
 */
public record AlertResult(
        String messageId,
        String commandId,
        String subject,
        String node,
        boolean sent,
        String detail,
        Instant at,
        Duration retryIn) {

    /** Stands in the detail of each channel that did not reach all of its receivers. */
    public static final String FAILED = " failed";

    /** A message counts as sent if one receiver took it. The detail then names the others, which failed. */
    public boolean reachedAll() {
        return sent && !detail.contains(FAILED);
    }
}
