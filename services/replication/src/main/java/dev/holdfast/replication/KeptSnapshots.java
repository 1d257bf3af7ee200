package dev.holdfast.replication;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.NamedSnapshot;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What retention must keep of the snapshots that people took, and what a target still lacks of them. */
final class KeptSnapshots {

    /** A node may hear of an order long before it reads the state that names the snapshot. */
    private static final Duration NAMED_WITHIN = Duration.ofMinutes(10);

    private record Order(String guest, Duration heardAt) {}

    private final Function<String, Optional<GuestState>> known;
    private final Supplier<Duration> clock;
    private final Map<String, Order> awaited = new ConcurrentHashMap<>();

    KeptSnapshots(Function<String, Optional<GuestState>> known, Supplier<Duration> clock) {
        this.known = known;
        this.clock = clock;
    }

    /** Of every such order, whichever node it is for. */
    void hear(GuestEvent.ReplicateNow order) {
        if (order.command().startsWith(NamedSnapshot.ORDER)) {
            awaited.put(order.command(), new Order(order.guest(), clock.get()));
        }
    }

    /** Their ids; empty while they are not all known, and then nothing may be deleted. */
    Optional<Set<String>> ids(String guest) {
        // In this order: once an order is no longer awaited, the state names it.
        known.apply(guest).ifPresent(state -> state.snapshots().forEach(named -> awaited.remove(named.command())));
        awaited.values().removeIf(order -> clock.get().minus(order.heardAt()).compareTo(NAMED_WITHIN) > 0);
        if (awaited.values().stream().anyMatch(order -> order.guest().equals(guest))) {
            return Optional.empty();
        }
        return known.apply(guest)
                .map(GuestState::snapshots)
                .filter(all -> all.stream().allMatch(NamedSnapshot::isTaken))
                .map(all -> all.stream().map(named -> named.snapshot().id()).collect(Collectors.toSet()));
    }

    /** Those that the owner has, and the target has not. */
    List<Snapshot> missing(String guest, String owner, String target) {
        return known.apply(guest).stream()
                .flatMap(state -> state.snapshots().stream())
                .filter(named -> named.nodes().contains(owner) && !named.nodes().contains(target))
                .map(NamedSnapshot::snapshot)
                .sorted(Snapshot.NEWEST_LAST)
                .toList();
    }
}
