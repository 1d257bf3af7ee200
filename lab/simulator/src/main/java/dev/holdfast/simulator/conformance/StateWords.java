package dev.holdfast.simulator.conformance;

import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import java.util.ArrayList;
import java.util.List;

/** The other manager's words for the state of a guest. Its states are finer than ours, so several may be true. */
final class StateWords {

    private StateWords() {}

    /** The most telling first; none for a guest of which nothing is wanted. */
    static List<String> of(ClusterState state, GuestState guest) {
        if (guest == null || guest.removing() || guest.requested() == RequestedState.IGNORED) {
            return List.of();
        }
        if (guest.phase() instanceof GuestPhase.Errored errored) {
            // It calls a guest that does not end stopped, once it has forgotten the error.
            return errored.stuck() == null ? List.of("error") : List.of("error", "request_stop", "stopped");
        }
        List<String> words = new ArrayList<>(
                guest.isWanted()
                        ? ofWanted(state, guest)
                        : guest.runners().isEmpty() ? List.of("stopped", "request_stop") : List.of("request_stop"));
        if (state.settings().disarmed()
                || guest.lastWriter() != null
                        && state.node(guest.lastWriter().node()).shutdown() == ShutdownPolicy.FREEZE) {
            words.addFirst("freeze");
        }
        return words;
    }

    private static List<String> ofWanted(ClusterState state, GuestState guest) {
        if (guest.lastWriter() == null) {
            return List.of("request_start", "request_start_balance", "started");
        }
        Liveness node = state.node(guest.lastWriter().node()).liveness();
        if (node != Liveness.LIVE) {
            return List.of(guest.runners().isEmpty() ? "recovery" : "fence", "started");
        }
        return guest.move() == null ? List.of("started") : List.of("migrate", "relocate");
    }
}
