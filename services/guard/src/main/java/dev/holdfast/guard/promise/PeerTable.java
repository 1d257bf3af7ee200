package dev.holdfast.guard.promise;

import dev.holdfast.core.node.HostNetworks;
import dev.holdfast.core.promise.GivenPromises;
import dev.holdfast.core.promise.GuardContact;
import dev.holdfast.core.promise.PeerPaths;
import dev.holdfast.guard.protocol.PeerList;
import java.net.Inet4Address;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The other guards of the cluster: how each is reached, and which paths work. Times are on the guard's lease clock. */
final class PeerTable {
    private static final int MOST_ADDRESSES = 16;
    /** A change of the contact is said in so many heartbeats, because some may be lost. */
    private static final int TOLD = 5;

    private static final int AGAIN_AFTER = 240;

    private final String node;
    private final Map<String, GuardContact> contacts = new HashMap<>();
    private final Map<String, Duration> heardAt = new HashMap<>();
    private final Map<NetworkPath, Duration> answeredAt = new HashMap<>();
    private Map<String, List<NetworkPath>> paths = Map.of();
    private PeerList peers = new PeerList("", 0, "", List.of(), Map.of(), List.of(), Set.of());
    private GuardContact told;
    private int sinceTold;

    PeerTable(String node) {
        this.node = node;
    }

    void set(PeerList next) {
        peers = next;
        contacts.keySet().retainAll(nodes());
        heardAt.keySet().retainAll(nodes());
        findPaths();
    }

    void know(String other, GuardContact contact) {
        if (nodes().contains(other)) {
            List<String> addresses = contact.addresses().stream()
                    .filter(PeerTable::isAddress)
                    .limit(MOST_ADDRESSES)
                    .toList();
            contacts.put(other, new GuardContact(contact.key(), addresses));
            findPaths();
        }
    }

    private static boolean isAddress(String text) {
        try {
            return Inet4Address.ofLiteral(text).getHostAddress().equals(text);
        } catch (IllegalArgumentException none) {
            return false;
        }
    }

    private void findPaths() {
        paths = new HashMap<>();
        for (String other : nodes()) {
            List<String> announced =
                    contacts.containsKey(other) ? contacts.get(other).addresses() : List.of();
            paths.put(other, NetworkPath.to(other, announced, peers));
        }
        answeredAt
                .keySet()
                .retainAll(paths.values().stream().flatMap(List::stream).toList());
    }

    /** The other nodes. */
    Set<String> nodes() {
        return peers.addresses().keySet();
    }

    List<String> otherVoters() {
        return peers.voters().stream().filter(voter -> !voter.equals(node)).toList();
    }

    /** Those on which this guard asks. It listens on all, because the other guard may choose differently. */
    List<NetworkPath> pathsTo(String other) {
        List<NetworkPath> all = paths.getOrDefault(other, List.of());
        return all.subList(0, Math.min(all.size(), Datagram.MOST_PATHS));
    }

    Set<String> localAddresses() {
        return paths.values().stream()
                .flatMap(List::stream)
                .map(NetworkPath::local)
                .collect(Collectors.toSet());
    }

    Map<String, String> keys() {
        Map<String, String> keys = new HashMap<>();
        contacts.forEach((other, contact) -> keys.put(other, contact.key()));
        return keys;
    }

    void received(String other, Datagram datagram, Duration now) {
        heardAt.put(other, now);
        if ((datagram.kind() == Datagram.Kind.YES || datagram.kind() == Datagram.Kind.NO)
                && datagram.path() < pathsTo(other).size()) {
            answeredAt.put(pathsTo(other).get(datagram.path()), now);
        }
    }

    Map<String, PeerPaths> report(Duration now) {
        Map<String, PeerPaths> report = new HashMap<>();
        for (String voter : otherVoters()) {
            List<NetworkPath> known =
                    pathsTo(voter).stream().filter(answeredAt::containsKey).toList();
            List<String> lost = known.stream()
                    .filter(path -> !isRecent(answeredAt.get(path), now))
                    .map(NetworkPath::remote)
                    .toList();
            report.put(voter, new PeerPaths(known.size() - lost.size(), lost));
        }
        return report;
    }

    /** What the next heartbeat says of this guard; null for nothing. A guard that is not heard may lack the key. */
    GuardContact contactToTell(String key, Duration now) {
        GuardContact contact = new GuardContact(key, new HostNetworks(peers.networks()).addresses());
        sinceTold = contact.equals(told) ? (sinceTold + 1) % AGAIN_AFTER : 0;
        told = contact;
        Collection<String> partners = peers.voters().contains(node) ? nodes() : otherVoters();
        boolean allHeard = partners.stream().allMatch(other -> isRecent(heardAt.get(other), now));
        return allHeard && sinceTold >= TOLD ? null : contact;
    }

    private static boolean isRecent(Duration time, Duration now) {
        return time != null && now.minus(time).compareTo(GivenPromises.HEARD_WITHIN) < 0;
    }
}
