package dev.holdfast.view.cost;

import dev.holdfast.core.decide.mirror.LiveMoves;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The machines that a move would restart, because they cannot migrate live. */
public final class Restarts {

    private Restarts() {}

    /** @param to null for the node that placement would choose for each */
    static List<Cost.Item> of(ClusterState state, List<String> guests, String to) {
        return guests.stream()
                .map(state.guests()::get)
                .filter(Objects::nonNull)
                .flatMap(guest -> item(state, guest, to).stream())
                .toList();
    }

    /** In a rolling reboot, any machine may go to any of its nodes. */
    public static List<Cost.Item> ofReboot(ClusterState state) {
        return state.guests().values().stream()
                .filter(GuestState::isWanted)
                .flatMap(guest -> targets(state, guest).stream()
                        .flatMap(node -> item(state, guest, node).stream())
                        .limit(1))
                .toList();
    }

    /** The other nodes on which it is allowed. */
    public static List<String> targets(ClusterState state, GuestState guest) {
        return state.settings().nodes().stream()
                .filter(node -> guest.allows(node) && !guest.mayRunOn(node))
                .toList();
    }

    private static Optional<Cost.Item> item(ClusterState state, GuestState guest, String to) {
        return LiveMoves.obstacle(state, guest, to).map(why -> new Cost.Item(guest.name(), why.text()));
    }
}
