package dev.holdfast.core.decide.start;

import dev.holdfast.core.decide.order.GuestOrdering;
import dev.holdfast.core.decide.placement.StorageFaults;
import dev.holdfast.core.node.Carrier;
import dev.holdfast.core.node.HostInterface;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The guests that may have a step to take: those that are not settled, and all on a node that may send its guests away. For any
 * other guest {@link NextStep} decides nothing. A step changes no node and no other guest, so one agenda holds for a whole turn.
 */
public final class Agenda {

    private Agenda() {}

    /** Their names, in order. */
    public static Collection<String> of(ClusterState state) {
        if (state.plans().stop() != null) {
            return List.copyOf(state.guests().keySet());
        }
        SortedSet<String> names = null;
        for (NodeState node : state.nodes().values()) {
            if (node.isLive() && maySendAway(node)) {
                names = names == null ? new TreeSet<>(state.unsettledGuests()) : names;
                for (GuestState guest : state.guestsOn(node.name())) {
                    names.add(guest.name());
                }
            }
        }
        return GuestOrdering.byPriority(state, names == null ? state.unsettledGuests() : names);
    }

    private static boolean maySendAway(NodeState node) {
        for (HostInterface link : node.interfaces()) {
            if (link.carrier() == Carrier.DOWN) {
                return true;
            }
        }
        return node.closed() != null || node.givesGuestsAway() || StorageFaults.drivesAway(node);
    }
}
