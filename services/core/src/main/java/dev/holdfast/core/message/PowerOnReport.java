package dev.holdfast.core.message;

/**
 * What became of a PowerOnNode.
 *
 * @param node the node whose power it is about
 * @param order number of the order: the sequence of its decision
 * @param by the node that runs the agents
 * @param on true only if every level was read back as on
 * @param detail what the agent said, without secrets
 */
public record PowerOnReport(String node, long order, String by, boolean on, String detail) implements Message {

    @Override
    public String summary() {
        return node + (on ? " switched on by " : " not switched on by ") + by + ": " + detail;
    }
}
