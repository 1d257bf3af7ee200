package dev.holdfast.core.decide.order;

import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import java.util.HashSet;
import java.util.Set;

/** Why a guest that its owner wants started has to stop, or to stay down. */
public final class GuestHolds {

    private GuestHolds() {}

    /** Why it does not start; null if it may. A move under way ends as it would have. */
    public static Reason ofStart(ClusterState state, GuestState guest) {
        boolean isAllowed = guest.plan().released()
                || guest.move() != null
                || guest.replacement() != null
                || guest.lastWriter() == null
                || state.node(guest.lastWriter().node()).liveness() == Liveness.FENCED
                        && state.node(guest.lastWriter().node()).isDisarmed();
        if (state.settings().disarmed()
                && !isAllowed
                && state.plans().stop() == null
                && !guest.plan().parked()) {
            return Reason.of(
                    "held-while-disarmed", "the cluster is disarmed; run 'arm', or 'guest start %s'", guest.name());
        }
        return ofPower(state, guest);
    }

    /** Why it stops; null if it runs on. */
    public static Reason ofRun(ClusterState state, GuestState guest) {
        Reason power = ofPower(state, guest);
        return power != null
                ? power
                : guest.spec().requires().stream()
                        .filter(name -> isAway(state, name, new HashSet<>()))
                        .findFirst()
                        .map(name -> Reason.of("requires-guest", "it requires %s", name))
                        .orElse(null);
    }

    /** Whether a running guest is to stop, for whatever reason but a move. */
    static boolean isToStop(ClusterState state, GuestState guest) {
        return guest.requested() != RequestedState.IGNORED && isAway(state, guest.name(), new HashSet<>());
    }

    /** Whether it does not run, or is about to stop. */
    private static boolean isAway(ClusterState state, String name, Set<String> seen) {
        if (!(state.guests().get(name) instanceof GuestState guest
                && guest.phase() instanceof GuestPhase.Running running)) {
            return true;
        }
        return guest.requested() != RequestedState.IGNORED
                && seen.add(name)
                && (!guest.isWanted()
                        || state.node(running.runner().node()).shutdown() == ShutdownPolicy.FREEZE
                        || ofPower(state, guest) != null
                        || guest.spec().requires().stream().anyMatch(required -> isAway(state, required, seen)));
    }

    private static Reason ofPower(ClusterState state, GuestState guest) {
        if (state.plans().stop() != null) {
            return Reason.of("whole-cluster-stopped", "the whole cluster is stopped");
        }
        if (!guest.spec().stopOnBattery() || guest.lastWriter() == null) {
            return null;
        }
        NodeState node = state.node(guest.lastWriter().node());
        // A node that is drained hands it to another one, whose UPS then decides.
        return state.plans()
                .host(node)
                .filter(host -> node.isLive() && !host.drained())
                .filter(host -> host.facts().ups() == UpsStatus.LOW
                        || host.facts().ups() == UpsStatus.BATTERY
                                && host.hasLasted(state.clock().now()))
                .map(_ -> Reason.of("stop-on-battery", "%s runs on battery (stopOnBattery)", node.name()))
                .orElse(null);
    }
}
