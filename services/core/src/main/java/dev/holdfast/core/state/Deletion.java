package dev.holdfast.core.state;

import dev.holdfast.core.node.Incarnation;

/**
 * One node has yet to delete the data of a removed guest.
 *
 * @param guest the name under which it was removed
 * @param storedAs its storage name
 * @param node name of the node
 * @param incarnation the one that was told to; null for none yet
 * @param epoch that of the order; 0 for none yet
 */
public record Deletion(String guest, String storedAs, String node, Incarnation incarnation, long epoch) {

    public boolean is(String storageName, String otherNode) {
        return storedAs.equals(storageName) && node.equals(otherNode);
    }
}
