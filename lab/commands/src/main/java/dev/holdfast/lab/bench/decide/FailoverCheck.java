package dev.holdfast.lab.bench.decide;

import dev.holdfast.core.decide.placement.Affinity;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.view.Failure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/** A time counts only if the work was done. */
final class FailoverCheck {

    private FailoverCheck() {}

    /**
     * Exactly the lost nodes are fenced, each of their guests has one promotion on a live node with a replica, and all others run.
     *
     * @return how many guests were placed
     * @throws Failure if that is not so
     */
    static int placed(Layout layout, ClusterState state, List<Decision> decisions) {
        for (int node = 0; node < layout.nodes(); node++) {
            Liveness expected = layout.isLost(node) ? Liveness.FENCED : Liveness.LIVE;
            Liveness found = state.node(Layout.nodeName(node)).liveness();
            require(found == expected, Layout.nodeName(node), "is " + found + ", not " + expected);
        }
        Map<String, String> promoted = new HashMap<>();
        for (Decision decision : decisions) {
            if (decision.event() instanceof GuestEvent.PromoteReplica order) {
                require(promoted.put(order.guest(), order.node()) == null, order.guest(), "was promoted twice");
            }
        }
        for (int number = 0; number < layout.guests(); number++) {
            GuestState guest = state.guests().get(Layout.guestName(number));
            String to = promoted.get(guest.name());
            requireRules(state, guest);
            if (layout.isLost(layout.home(number))) {
                boolean fits = to != null
                        && state.node(to).isLive()
                        && guest.replicas().containsKey(to);
                require(
                        fits && to.equals(guest.destination())
                                || guest.waiting() != null
                                        && guest.waiting().refused().toString().contains("(rule "),
                        guest.name(),
                        "has no promotion on a live node with a replica");
            } else {
                require(
                        to == null && guest.phase() instanceof GuestPhase.Running,
                        guest.name(),
                        "was moved without need");
            }
        }
        return promoted.size();
    }

    private static void requireRules(ClusterState state, GuestState guest) {
        String node = Affinity.place(guest);
        Function<List<String>, Stream<String>> places = names ->
                names.stream().map(state.guests()::get).map(Affinity::place).filter(Objects::nonNull);
        require(
                node == null
                        || places.apply(guest.spec().nodes().apart()).noneMatch(node::equals)
                                && places.apply(guest.spec().nodes().together()).allMatch(node::equals),
                guest.name(),
                "breaks a rule");
    }

    private static void require(boolean holds, String subject, String fault) {
        if (!holds) {
            throw Failure.failed("the decisions are wrong, so no time is given: " + subject + " " + fault);
        }
    }
}
