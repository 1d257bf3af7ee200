package dev.holdfast.core.decide.membership;

import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.promise.HeardGuard;
import dev.holdfast.core.promise.PeerPaths;
import dev.holdfast.core.promise.ServicesState;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.LastHeard;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What the decision maker reads from the promises in heartbeats (rules V5 and V7). */
public final class PromiseRules {
    /** How long a node may be silent on a moving log while its guard asks for promises. */
    public static final Duration WITHOUT_HEARTBEATS = Duration.ofSeconds(30);
    /** The same while its services restart. */
    public static final Duration WITHOUT_SERVICES = Duration.ofMinutes(2);

    private PromiseRules() {}

    /** V5: whether the newest heartbeat of the witness releases the node. */
    public static boolean releases(NodeState witness, String node) {
        return witness.guard() == null || !witness.guard().promises(node);
    }

    /** Whether the witness has not heard the node's guard for that long, or never. */
    public static boolean hasNotHeard(NodeState witness, String node, Duration time) {
        HeardGuard guard = heardBy(witness, node);
        return guard == null || guard.unheard().compareTo(time) >= 0;
    }

    /** The live voters whose guard hears that of the node. */
    public static List<NodeState> hearing(ClusterState state, String node) {
        return state.nodes().values().stream()
                .filter(witness -> witness.isLive()
                        && heardBy(witness, node) != null
                        && heardBy(witness, node).isHeard())
                .toList();
    }

    /** The node's clock at its last heartbeat, or at the last ask of its guard if that is later. Its guests wrote until then. */
    public static Duration lastHeardAt(ClusterState state, NodeState node) {
        return LastHeard.at(state, node);
    }

    /** Whether a live voter withholds its word for a fence of the node. */
    public static boolean isPromised(ClusterState state, String node) {
        return state.nodes().values().stream().anyMatch(witness -> witness.isLive() && !releases(witness, node));
    }

    /** Whether the node's guard reaches that voter's guard on no path, however that began. */
    public static boolean hasNoPath(ClusterState state, NodeState node, String voter) {
        PeerPaths paths = node.guard() == null ? null : node.guard().paths().get(voter);
        return state.hasRules(RulesVersion.V5)
                && paths != null
                && paths.working() == 0
                && state.node(voter).isLive();
    }

    /** Whether the guards are to refuse that node their promises. */
    public static boolean isRefused(NodeState node) {
        return node.promisesEnded() || node.liveness() == Liveness.FENCED;
    }

    /** From now on the guards refuse that node their promises, or no longer do. */
    public record RefusalChange(String node, boolean isRefused) {}

    /** What that decision changes about {@link #isRefused}. */
    public static Optional<RefusalChange> refusalBy(Event event) {
        return switch (event) {
            case NodeEvent.NodeFenced fenced -> Optional.of(new RefusalChange(fenced.node(), true));
            case NodeEvent.PromisesEnded ended -> Optional.of(new RefusalChange(ended.node(), true));
            case NodeEvent.PromisesRestored restored -> Optional.of(new RefusalChange(restored.node(), false));
            case NodeEvent.SuspicionCleared cleared -> Optional.of(new RefusalChange(cleared.node(), false));
            case NodeEvent.NodeJoined joined -> Optional.of(new RefusalChange(joined.node(), false));
            default -> Optional.empty();
        };
    }

    /** What the node's guard says of its services; empty if no live voter hears it. */
    public static Optional<ServicesState> servicesOf(ClusterState state, NodeState node) {
        return hearing(state, node.name()).stream()
                .map(witness -> heardBy(witness, node.name()).services())
                .max(Comparator.naturalOrder());
    }

    /** Whether K witnesses have missed the node for so long on a moving log. A stall of the log counts as nothing. */
    public static boolean isSilentFor(ClusterState state, NodeState node, Duration time) {
        long rounds = Math.max(
                state.settings().suspectRounds(),
                Math.ceilDiv(time.toNanos(), state.settings().timing().beat().toNanos()));
        return Testimony.missedBy(state, node, rounds) >= Majority.WITNESSES
                && Testimony.provenBy(state, node, time) >= Majority.WITNESSES;
    }

    /** Why the promises end by time alone; empty while they last. Since rules 5 that holds only for a node without guests. */
    public static Optional<Reason> overdue(ClusterState state, NodeState node) {
        return servicesOf(state, node)
                .filter(services -> isSilentFor(state, node, limit(services)))
                .map(services -> reason(services, DurationText.of(limit(services))));
    }

    /** How long a node with such services is waited for while it sends no heartbeats. */
    public static Duration limit(ServicesState services) {
        return switch (services) {
            case RUNNING -> WITHOUT_HEARTBEATS;
            case RESTARTING -> WITHOUT_SERVICES;
            case DISK_HANGS -> Duration.ZERO;
        };
    }

    private static Reason reason(ServicesState services, String limit) {
        return switch (services) {
            case RUNNING -> Reason.of("log-unreachable", "its heartbeats have not reached the log for %s", limit);
            case RESTARTING -> Reason.of("services-away", "its services have not returned within %s", limit);
            case DISK_HANGS -> Reason.of("services-away-disk-hangs", "its services are away, and its disk hangs");
        };
    }

    static HeardGuard heardBy(NodeState witness, String node) {
        return witness.guard() == null ? null : witness.guard().heard().get(node);
    }
}
