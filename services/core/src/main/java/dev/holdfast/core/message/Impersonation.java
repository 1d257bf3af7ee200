package dev.holdfast.core.message;

/**
 * A record in a node's name that the node's key did not sign. It is put aside and changes nothing.
 *
 * @param node in whose name it was written
 * @param reason what is wrong with its signature
 */
public record Impersonation(String node, String reason) implements Message {
    @Override
    public String summary() {
        return "only claims to be from node " + node + ": " + reason;
    }
}
