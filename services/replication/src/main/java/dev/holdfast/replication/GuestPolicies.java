package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.guest.ReplicationPolicy;
import dev.holdfast.core.state.GuestState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** How each guest of the cluster is replicated, as far as this node knows. */
final class GuestPolicies {
    private final Function<String, Optional<GuestState>> known;
    private final Map<String, ReplicationPolicy> started = new ConcurrentHashMap<>();
    private volatile List<String> peers = List.of();

    GuestPolicies(Function<String, Optional<GuestState>> known) {
        this.known = known;
    }

    /** Of every start, whichever node it is for. */
    void hear(StartGuest start) {
        started.put(start.guest(), start.spec().replication());
    }

    /** The other nodes of the cluster. */
    void setPeers(List<String> others) {
        peers = List.copyOf(others);
    }

    /** That of its last start, or of its specification if that start was too long ago. */
    Optional<ReplicationPolicy> of(String guest) {
        return Optional.ofNullable(started.get(guest)).or(() -> specified(guest));
    }

    /** By the newest specification, not that of the start: placement counts on a change at once. */
    List<String> targets(String guest) {
        Optional<GuestState> state = known.apply(guest);
        Predicate<String> isTarget = state.isPresent()
                ? state.get()::isTarget
                : started.getOrDefault(guest, ReplicationPolicy.DEFAULT)::isTarget;
        return peers.stream().filter(isTarget).toList();
    }

    private Optional<ReplicationPolicy> specified(String guest) {
        return known.apply(guest).map(state -> state.spec().replication());
    }
}
