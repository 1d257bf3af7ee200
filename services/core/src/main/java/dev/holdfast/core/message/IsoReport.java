package dev.holdfast.core.message;

import dev.holdfast.core.node.Incarnation;

/**
 * What a node says to an order about an ISO image, on {@code guest.reports} under the node's name.
 *
 * @param open whether it waits for the connection
 * @param detail where it waits, or why not
 */
public record IsoReport(String node, Incarnation incarnation, String command, boolean open, String detail)
        implements Message {

    @Override
    public String summary() {
        return "ISO images on " + node + ": " + detail;
    }
}
