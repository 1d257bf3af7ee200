package dev.holdfast.core.decide.order;

import dev.holdfast.core.decide.membership.GuestService;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.plan.GuestPlan;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The order in which guests start and stop: {@code after}, {@code requires} and {@code priority}. */
public final class GuestOrdering {

    private GuestOrdering() {}

    /** Why its start waits for other guests; null if it need not. */
    public static Reason awaited(ClusterState state, GuestState guest) {
        if (guest.spec().predecessors().isEmpty()) {
            return null;
        }
        Duration since = Objects.requireNonNullElse(
                guest.plan().waitsSince(), state.clock().now());
        boolean isOver = state.clock().now().minus(since).compareTo(guest.spec().afterLimit()) >= 0;
        List<String> silent = (isOver ? guest.spec().requires() : guest.spec().predecessors())
                .stream()
                        .filter(name -> !answers(state, name) && isWorthWaiting(state, guest, name))
                        .toList();
        if (silent.isEmpty()) {
            return null;
        }
        return Reason.of(
                GuestPlan.STARTS_AFTER,
                "it starts after %s %s%s",
                Reason.join(" and ", silent),
                silent.size() == 1 ? Reason.of("one-answers", "answers") : Reason.of("all-answer", "answer"),
                Collections.disjoint(silent, guest.spec().requires())
                        ? Reason.of(
                                "after-limit",
                                ", or after %s (afterLimit)",
                                DurationText.of(guest.spec().afterLimit()))
                        : "");
    }

    /** A guest that was only stopped to be moved does not wait for one that is not coming. */
    private static boolean isWorthWaiting(ClusterState state, GuestState guest, String name) {
        return guest.move() == null
                || guest.lastWriter() == null
                || guest.spec().requires().contains(name)
                || state.guests().get(name) instanceof GuestState other
                        && other.isWanted()
                        && (other.waiting() == null || other.plan().waitsSince() != null);
    }

    private static boolean answers(ClusterState state, String name) {
        return state.guests().get(name) instanceof GuestState guest
                && guest.phase() instanceof GuestPhase.Running running
                && running.answering()
                && (state.node(running.runner().node()).isLive()
                        || GuestService.servesOnPromises(state, guest, running.runner()))
                && !GuestHolds.isToStop(state, guest);
    }

    /** Whether a guest that starts after it is to stop too, and has not yet. */
    public static boolean awaitsSuccessor(ClusterState state, GuestState guest) {
        return successors(state, guest).anyMatch(later -> switch (later.phase()) {
            case GuestPhase.Running running ->
                state.node(running.runner().node()).isLive() && GuestHolds.isToStop(state, later);
            case GuestPhase.Stopping stopping ->
                state.node(stopping.runner().node()).isLive();
            default -> false;
        });
    }

    /** The guests that start right after it. */
    public static Stream<GuestState> successors(ClusterState state, GuestState guest) {
        return state.guestsNaming(guest.name()).stream()
                .map(state.guests()::get)
                .filter(later -> later.spec().predecessors().contains(guest.name()));
    }

    /** The highest priority first, and otherwise as they were. A guest has at least that of all that start after it. */
    public static Collection<String> byPriority(ClusterState state, Collection<String> guests) {
        if (guests.size() < 2 || !state.hasPriorities()) {
            return guests;
        }
        Map<String, Integer> known = new HashMap<>();
        List<String> sorted = new ArrayList<>(guests);
        sorted.sort(Comparator.comparingInt(name -> -priority(state, name, known)));
        return sorted;
    }

    private static int priority(ClusterState state, String name, Map<String, Integer> known) {
        if (!known.containsKey(name)) {
            GuestState guest = state.guests().get(name);
            known.put(
                    name,
                    successors(state, guest)
                            .mapToInt(later -> priority(state, later.name(), known))
                            .reduce(guest.spec().priority(), Math::max));
        }
        return known.get(name);
    }
}
