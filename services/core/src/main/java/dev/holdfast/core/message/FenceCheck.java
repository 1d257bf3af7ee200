package dev.holdfast.core.message;

import dev.holdfast.core.fence.Power;
import java.time.Duration;
import java.time.Instant;

/**
 * What a node read of a fence level. A node that reports on itself names its own BMC, as /dev/ipmi0 tells it.
 *
 * @param node the node whose power it is about
 * @param level name of the level
 * @param by the node that read it
 * @param digest digest of the settings of the level
 * @param power what the device said
 * @param machine the GUID that the BMC names, 32 hexadecimal digits; null if it names none
 * @param took how long the reading took
 * @param detail what went wrong, without secrets; empty if nothing did
 * @param at the reader's wall clock, for people
 * @param commandId id of the command that asked for it; null if none did
 */
public record FenceCheck(
        String node,
        String level,
        String by,
        String digest,
        Power power,
        String machine,
        Duration took,
        String detail,
        Instant at,
        String commandId)
        implements Message {

    @Override
    public String summary() {
        return by + " reads " + level + " of " + node + " as " + power + (detail.isEmpty() ? "" : ": " + detail);
    }
}
