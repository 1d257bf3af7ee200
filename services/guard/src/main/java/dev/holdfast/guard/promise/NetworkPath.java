package dev.holdfast.guard.promise;

import dev.holdfast.core.node.Carrier;
import dev.holdfast.core.node.HostInterface;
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
        List<String> own = peers.networks().stream().map(NetworkPath::addressIn).toList();
        for (String network : peers.networks()) {
            HostInterface card = new HostInterface(List.of(), "", Carrier.UP, List.of(network));
            // A private bridge, such as Docker's, has the same address on each host.
            announced.stream()
                    .filter(other -> card.reaches(other) && !own.contains(other))
                    .filter(other -> paths.stream().noneMatch(path -> card.reaches(path.remote())))
                    .findFirst()
                    .ifPresent(other -> paths.add(new NetworkPath(addressIn(network), other)));
        }
        return paths.stream().limit(Datagram.MOST_PATHS).toList();
    }

    static String addressIn(String network) {
        return network.substring(0, network.indexOf('/'));
    }
}
