package dev.holdfast.guard.promise;

import dev.holdfast.core.node.HostNetworks;
import dev.holdfast.guard.protocol.PeerList;
import java.util.ArrayList;
import java.util.List;

/** A way between two guards: from an address of this host to one of the other, both IPv4. */
record NetworkPath(String local, String remote) {
    /**
     * The path between the nodes' own addresses, then one for each further network that both hosts are in.
     *
     * @param announced the other addresses of that node's host
     */
    static List<NetworkPath> to(String node, List<String> announced, PeerList peers) {
        List<NetworkPath> paths = new ArrayList<>();
        String address = peers.addresses().get(node);
        if (!address.isEmpty()) {
            paths.add(new NetworkPath(peers.address(), address));
        }
        new HostNetworks(peers.networks())
                .sharedWith(address, announced)
                .forEach(shared -> paths.add(new NetworkPath(shared.local(), shared.remote())));
        return paths;
    }
}
