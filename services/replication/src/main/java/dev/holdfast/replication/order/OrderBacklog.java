package dev.holdfast.replication.order;

import dev.holdfast.core.event.GuestEvent.GuestOrder;
import dev.holdfast.core.event.GuestEvent.HoldReplication;
import dev.holdfast.core.event.GuestEvent.ReplicateFinal;
import dev.holdfast.core.event.GuestEvent.ReplicateNow;
import dev.holdfast.core.event.GuestEvent.StartGuest;
import dev.holdfast.core.event.GuestEvent.VolumeOrder;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.volume.NamedSnapshot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;

/**
 * The orders that were on the log before this process began. An earlier process of the incarnation has carried out most of them.
 * Done again, each snapshot among them would freeze a guest, and the takeover of a mirror would wait behind them. For one thread.
 */
public final class OrderBacklog {

    /** An order, and its place on its topic. */
    public record Entry(GuestOrder order, long offset) {}

    /** By what they are about, oldest first. Only the newest order of a subject counts. */
    private final SequencedMap<Object, Entry> starts = new LinkedHashMap<>();

    private final SequencedMap<Object, Entry> others = new LinkedHashMap<>();

    /** Those for named snapshots. */
    private final List<ReplicateNow> named = new ArrayList<>();

    /** Each topic in its order. */
    public void add(GuestOrder order, long offset) {
        Entry entry = new Entry(order, offset);
        switch (order) {
            case StartGuest start -> starts.putLast(start.spec().storageName(), entry);
            case ReplicateNow now when now.command().startsWith(NamedSnapshot.ORDER) -> named.add(now);
            case ReplicateNow now -> others.putLast(List.of("now", now.guest()), entry);
            case HoldReplication hold -> {
                others.remove(List.of("now", hold.guest()));
                others.putLast(List.of("hold", hold.guest()), entry);
            }
            case ReplicateFinal last -> others.putLast(List.of("final", last.storageName(), last.target()), entry);
            case VolumeOrder _ -> others.putLast(offset, entry);
            default -> {}
        }
    }

    /** Hands out those that may be open, once. The starts come first, because writes wait for them. */
    public List<Entry> takeOpen() {
        List<Entry> open = new ArrayList<>(starts.values());
        others.values().stream().filter(entry -> !isOfEarlierRun(entry.order())).forEach(open::add);
        named.removeIf(this::isOfEarlierRun);
        starts.clear();
        others.clear();
        return open;
    }

    /** Hands out each order for a named snapshot that the log shows as not taken, once. The log may still be being read. */
    public List<ReplicateNow> takeAwaited(Function<String, Optional<GuestState>> known) {
        List<ReplicateNow> awaited = named.stream()
                .filter(order -> known.apply(order.guest()).stream()
                        .flatMap(guest -> guest.snapshots().stream())
                        .anyMatch(snapshot ->
                                !snapshot.isTaken() && snapshot.command().equals(order.command())))
                .toList();
        named.removeAll(awaited);
        return awaited;
    }

    /** Orders that change a volume are left to its floor. */
    private boolean isOfEarlierRun(GuestOrder order) {
        return starts.values().stream()
                .map(entry -> (StartGuest) entry.order())
                .filter(start -> start.epoch() > order.epoch())
                .anyMatch(start -> switch (order) {
                    case ReplicateFinal last ->
                        last.storageName().equals(start.spec().storageName());
                    case ReplicateNow _, HoldReplication _ -> order.guest().equals(start.guest());
                    default -> false;
                });
    }
}
