package dev.holdfast.guard.protocol;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The cluster as a guard needs to know it for promises.
 *
 * @param cluster its id
 * @param port the UDP port of all guards
 * @param address the IPv4 address of this node
 * @param networks the other addresses of this host, as {@code 10.78.0.1/24}
 * @param addresses the IPv4 address of each other node, as this node reaches it; empty if it is not known
 * @param voters all voters, perhaps with this node
 * @param refused the nodes that get no promises (rule V7)
 */
public record PeerList(
        String cluster,
        int port,
        String address,
        List<String> networks,
        Map<String, String> addresses,
        List<String> voters,
        Set<String> refused) {
    public PeerList {
        networks = List.copyOf(networks);
        addresses = Map.copyOf(addresses);
        voters = List.copyOf(voters);
        refused = Set.copyOf(refused);
    }
}
