package dev.holdfast.heartbeat;

import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.HostNetworks;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.promise.GuardContact;
import dev.holdfast.guard.client.AgentGuard;
import dev.holdfast.guard.client.Answer;
import dev.holdfast.guard.protocol.PeerList;
import dev.holdfast.guard.protocol.Reply;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the guard what the log says of the other nodes: who they are, how their guards are reached, and who gets no more promises. A
 * thread of its own does it, because the lookup of an address reads a file.
 *
 * <p>A guard is no longer heard once its host is revoked, replaced or removed. A revoked node stays in the list of peers. So the guard
 * keeps what it has promised, remembers the last ask, and needs as many promises as before.
 */
public final class GuardPeers implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GuardPeers.class);
    private static final Duration LOOK = Duration.ofSeconds(2);

    /** How the encoding of each X25519 key begins, in base64. */
    private static final String KEY_HEADER = "MCowBQYDK2VuAyEA";

    /** Takes the place of a key, because a guard cannot drop one. Its 32 bytes are a sentence, so nobody has the private half. */
    private static final GuardContact NOBODY = new GuardContact(
            KEY_HEADER
                    + Base64.getEncoder()
                            .encodeToString("No guard can sign with this key.".getBytes(StandardCharsets.US_ASCII)),
            List.of());

    /** Where the guards are, and which of their hosts are revoked. */
    public interface Places {
        int port();

        /** The IPv4 address at which this node reaches that one, or listens itself; empty if it is not known. */
        Optional<String> addressOf(String node);

        /** Whether the access list refuses the host that has this key in the settings. */
        boolean isRevoked(String node, String nodeKey);
    }

    private final String node;
    private final AgentGuard guard;
    private final Places places;
    private final Supplier<MachineHost> host;
    private final Set<String> refused = ConcurrentHashMap.newKeySet();
    private final Map<String, GuardContact> contacts = new ConcurrentHashMap<>();
    private final Map<String, Heartbeat> newest = new ConcurrentHashMap<>();
    private final Ticks ticks = new Ticks("guard-peers", () -> LOOK, this::tell);
    private final Map<String, GuardContact> toldContacts = new HashMap<>();
    private final Map<String, String> knownAddresses = new HashMap<>();
    private volatile ClusterSettings settings;
    private volatile boolean isResumed;
    private PeerList told;

    public GuardPeers(
            String node, ClusterSettings settings, AgentGuard guard, Places places, Supplier<MachineHost> host) {
        this.node = node;
        this.settings = settings;
        this.guard = guard;
        this.places = places;
        this.host = host;
    }

    /** @param resumed whether the guard has its paths from an earlier process */
    public void begin(boolean resumed) {
        isResumed = resumed;
        ticks.begin();
    }

    public void take(ClusterSettings next) {
        ClusterSettings before = settings;
        for (String other : before.nodes()) {
            String key = before.nodeKeys().get(other);
            if (!next.nodes().contains(other)
                    || key != null && !key.equals(next.nodeKeys().get(other))) {
                // The next host of that name has another guard, and may count its incarnations anew.
                contacts.put(other, NOBODY);
                newest.remove(other);
            }
        }
        settings = next;
        ticks.early();
    }

    /** Whether the guard is to refuse that node its promises (rule V7). */
    public void refuse(String other, boolean refuses) {
        if (refuses ? refused.add(other) : refused.remove(other)) {
            ticks.early();
        }
    }

    /** A heartbeat was read, and its signature checked. Does not block. */
    public void heard(Heartbeat beat) {
        GuardContact contact = beat.guard() == null ? null : beat.guard().contact();
        boolean isNewest = newest.merge(beat.node(), beat, (known, read) -> isLater(read, known) ? read : known)
                .equals(beat);
        if (contact != null
                && isNewest
                && !beat.node().equals(node)
                && !contact.equals(contacts.put(beat.node(), contact))) {
            ticks.early();
        }
    }

    /** A heartbeat that is sent again must not bring back a dead key. A host whose disk went back may repeat an incarnation. */
    private static boolean isLater(Heartbeat read, Heartbeat known) {
        return read.incarnation().equals(known.incarnation())
                ? read.seq() > known.seq() || !read.bootId().equals(known.bootId())
                : read.incarnation().isNewerThan(known.incarnation());
    }

    private void tell() {
        ClusterSettings cluster = settings;
        Set<String> revoked = revoked(cluster);
        PeerList peers = peers(cluster, revoked);
        boolean wouldDropPaths = isResumed
                && told == null
                && host.get() == null
                && peers.refused().isEmpty();
        if (peers.address().isEmpty() || wouldDropPaths) {
            return;
        }
        if (!peers.equals(told) && isTaken(guard.setPeers(peers))) {
            told = peers;
            toldContacts.clear();
        }
        Map<String, GuardContact> trusted = new HashMap<>(contacts);
        revoked.forEach(other -> trusted.put(other, NOBODY));
        trusted.forEach((other, contact) -> {
            if (!contact.equals(toldContacts.get(other)) && isTaken(guard.knowPeer(other, contact))) {
                toldContacts.put(other, contact);
            }
        });
    }

    private static boolean isTaken(Answer<Reply.Done> answer) {
        if (answer instanceof Answer.Refused<Reply.Done> refusal) {
            LOG.warn("Cannot tell the guard of the other nodes, retrying: {}", refusal.detail());
        }
        return answer.isGiven();
    }

    private Set<String> revoked(ClusterSettings cluster) {
        return cluster.nodeKeys().entrySet().stream()
                .filter(key -> !key.getKey().equals(node) && places.isRevoked(key.getKey(), key.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private PeerList peers(ClusterSettings cluster, Set<String> revoked) {
        Set<String> withoutPromises = new HashSet<>(refused);
        withoutPromises.addAll(revoked);
        Map<String, String> addresses = new HashMap<>();
        cluster.nodes().forEach(each -> addresses.put(each, addressOf(each)));
        String own = Objects.requireNonNullElse(addresses.remove(node), "");
        return new PeerList(
                cluster.clusterId(), places.port(), own, networks(own), addresses, cluster.voters(), withoutPromises);
    }

    /** A lookup reads a file and may fail for a moment. That must not take a path from the guard. */
    private String addressOf(String other) {
        places.addressOf(other).ifPresent(found -> knownAddresses.put(other, found));
        return knownAddresses.getOrDefault(other, "");
    }

    /** While the interfaces are not known, the guard keeps the paths that it has. */
    private List<String> networks(String own) {
        MachineHost found = host.get();
        if (found == null || found.interfaces().isEmpty()) {
            return told == null ? List.of() : told.networks();
        }
        return HostNetworks.beside(own, found.interfaces()).networks();
    }

    @Override
    public void close() {
        ticks.endNow();
    }
}
