package dev.holdfast.core.health;

import dev.holdfast.core.decide.membership.GuestService;
import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.decide.membership.Silence;
import dev.holdfast.core.decide.membership.Testimony;
import dev.holdfast.core.event.Evidence;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.core.readiness.BeatClocks;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;

/**
 * A node that sends no heartbeats while other guards hear its guard. Only an armed guard asks, so its guests run.
 *
 * <p>Alerts are decided by this condition and store {@link #cause}, and a replay compares them: see {@link ClusterHealth}.
 *
 * @param services as its guard says
 * @param fencedIn unless it sends a heartbeat before; null if it is disarmed, too few witnesses are live, or it is kept
 * @param isKept whether its promises last until one of its guests needs a failover, or a person ends them
 */
public record OnPromises(String node, ServicesState services, Duration fencedIn, boolean isKept) {

    /** A guard asks a moment longer than its node sends heartbeats, also on a machine that loses its power. */
    private static final Duration LAST_ASK = Duration.ofSeconds(2);

    /** Empty for any other node. The state must hold the newest heartbeats: see {@link BeatClocks#current}. */
    public static Optional<OnPromises> of(ClusterState state, NodeState node) {
        if (node.liveness() != Liveness.SUSPECT) {
            return Optional.empty();
        }
        return PromiseRules.hearing(state, node.name()).stream()
                .map(witness -> witness.guard().heard().get(node.name()))
                // The last ask of a dead machine is still heard for a moment. It missed neither services nor log.
                .filter(guard -> guard.services() != ServicesState.RUNNING || guard.clock() != null)
                .map(HeardGuard::services)
                .max(Comparator.naturalOrder())
                .map(services -> isKept(state, node)
                        ? new OnPromises(node.name(), services, null, true)
                        : new OnPromises(node.name(), services, fencedIn(state, node, services), false));
    }

    private static boolean isKept(ClusterState state, NodeState node) {
        return state.hasRules(RulesVersion.V5)
                && !node.promisesEnded()
                && !node.isDisarmed()
                && !state.settings().disarmed()
                && state.guestsOn(node.name()).stream().anyMatch(guest -> GuestService.isNeeded(guest, node.name()));
    }

    /** Why a guest of a node on promises does not serve; empty for any other guest. */
    public static Optional<Reason> whyNotServing(ClusterState state, GuestState guest) {
        if (!state.hasRules(RulesVersion.V5) || !(guest.phase() instanceof GuestPhase.Running running)) {
            return Optional.empty();
        }
        NodeState node = state.node(running.runner().node());
        return of(state, node)
                // By time alone: a reader of the published state does not know the rounds of the witnesses.
                .map(_ -> GuestService.of(
                        state, node, guest, time -> silence(state, node).compareTo(time) >= 0))
                .filter(service -> service.needsFailover() && service != GuestService.UNKNOWN)
                .map(GuestService::reason);
    }

    /** What is known of the copies of its guests. Snapshots need the services, but not the log. */
    public String replication() {
        return services == ServicesState.RUNNING ? "may not be replicated" : "are not replicated";
    }

    /** What a person can do about a node that is kept, and what that costs. */
    public String remedy() {
        return "to fail its guests over, run 'fence end-promises " + node
                + "'. They restart, and lose what they have written since their last replica";
    }

    /** The same for the node that runs the guest; empty if the guest does not run, or does not serve. */
    public static Optional<OnPromises> of(ClusterState state, GuestState guest) {
        return guest.phase() instanceof GuestPhase.Running running
                        && whyNotServing(state, guest).isEmpty()
                ? of(state, state.node(running.runner().node()))
                : Optional.empty();
    }

    /** For how long the node's guard was heard after its last heartbeat; null if that was only a moment. */
    public static Duration lasted(ClusterState state, NodeState node) {
        Duration heard = PromiseRules.lastHeardAt(state, node).minus(node.sentAt());
        return heard.compareTo(LAST_ASK.plus(state.settings().timing().beat())) > 0 ? heard : null;
    }

    /** For how long the witnesses have missed the node. */
    public static Duration silence(ClusterState state, NodeState node) {
        return Majority.provenByWitnesses(
                Testimony.of(state, node).stream().map(Evidence::proven).toList());
    }

    private static Duration fencedIn(ClusterState state, NodeState node, ServicesState services) {
        if (node.isDisarmed() || state.settings().disarmed() || state.liveVoters() < Majority.WITNESSES) {
            return null;
        }
        Duration afterPromises = Silence.untilFenced(state, node);
        Duration left = PromiseRules.limit(services).plus(afterPromises).minus(silence(state, node));
        if (node.promisesEnded() && left.compareTo(afterPromises) > 0) {
            return afterPromises;
        }
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** Why it sends no heartbeats. */
    public String cause() {
        return switch (services) {
            case RUNNING -> "it cannot reach the log";
            case RESTARTING -> "its services restart";
            case DISK_HANGS -> "its services are away, and its disk hangs";
        };
    }

    /** @param rest ends what it says */
    Finding finding(boolean hasGuests, String rest) {
        String says = (hasGuests ? "The guests of node %s run on promises: %s" : "Node %s sends no heartbeats: %s")
                .formatted(node, cause());
        String fence = fencedIn == null
                ? ""
                : ". Unless it is back, " + (hasGuests ? "its guests end and " : "") + "it is fenced within about "
                        + exact(fencedIn);
        return isKept
                ? Finding.warning(
                        Finding.Area.NODE, node, says + ". They " + replication() + rest, advice() + "; " + remedy())
                : Finding.warning(Finding.Area.NODE, node, says + fence + rest, advice());
    }

    private static String exact(Duration time) {
        return Math.max(1, time.toSeconds()) + " s";
    }

    private String advice() {
        return switch (services) {
            case RUNNING ->
                "check the network and the firewall between " + node + " and the brokers; 'doctor' shows the ports";
            case RESTARTING -> "wait; if this lasts or repeats, see logs/node.log and logs/supervisor.log on " + node;
            case DISK_HANGS -> "check 'dmesg' and 'smartctl -a' on " + node;
        };
    }
}
