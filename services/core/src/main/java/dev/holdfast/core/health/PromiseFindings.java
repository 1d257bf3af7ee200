package dev.holdfast.core.health;

import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.node.HostInterface;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.node.TimingRule;
import dev.holdfast.core.promise.GuardLease;
import dev.holdfast.core.promise.PeerPaths;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What would keep guests from outliving the log, or a switch. A node that is away is no finding here.
 *
 * <p>Alerts are decided by these conditions and store these sentences, and a replay compares them: see {@link ClusterHealth}.
 * No journal of an older release has a finding, because none of its heartbeats has the report of a guard.
 */
public final class PromiseFindings {

    /** By then a new guard has exchanged keys with the others, and has tried each path. */
    private static final Duration SETTLED = Duration.ofSeconds(20);

    private static final int MOST_NAMED = 6;

    private PromiseFindings() {}

    static List<Finding> of(ClusterState state) {
        if (!areExchanged(state) || state.isAlone()) {
            return List.of();
        }
        List<NodeState> settled = state.settings().nodes().stream()
                .map(state::node)
                .filter(node -> isSettled(state, node))
                .toList();
        List<Finding> findings = new ArrayList<>();
        settled.forEach(node -> unpromised(state, node).ifPresent(findings::add));
        lostPaths(state, settled).ifPresent(findings::add);
        return findings;
    }

    /** Whether any node names its guard in heartbeats. None does before the schemas of 0.4 are in force. */
    public static boolean areExchanged(ClusterState state) {
        return state.nodes().values().stream().anyMatch(node -> node.guard() != null);
    }

    /** Whether the guests of each live node would outlive the log. */
    public static boolean coverAll(ClusterState state) {
        return areExchanged(state)
                && state.nodes().values().stream()
                        .filter(NodeState::isLive)
                        .allMatch(node -> node.guard() != null && node.guard().covered());
    }

    /** Each incarnation numbers its heartbeats anew. */
    private static boolean isSettled(ClusterState state, NodeState node) {
        return node.isLive()
                && node.lastSeq() >= SETTLED.dividedBy(state.settings().timing().beat());
    }

    private static Optional<Finding> unpromised(ClusterState state, NodeState node) {
        String name = node.name();
        String says = "Node " + name + " gets no promises: its guests end if the log stalls or its services restart";
        if (node.guard() == null) {
            return Optional.of(Finding.warning(
                    Finding.Area.PROMISES,
                    name,
                    says,
                    "its guard is of an older release; restart the whole node " + name));
        }
        List<String> others = state.settings().voters().stream()
                .filter(voter -> !voter.equals(name))
                .toList();
        long able = others.stream()
                .map(state::node)
                .filter(voter -> isSettled(state, voter) && voter.guard() != null)
                .count();
        return node.guard().covered() || able < GuardLease.promisesNeeded(others.size())
                ? Optional.empty()
                : Optional.of(Finding.warning(
                        Finding.Area.PROMISES,
                        name,
                        says,
                        "open UDP port 19088 between all nodes, in both directions; see logs/guard.log on " + name));
    }

    private static Optional<Finding> lostPaths(ClusterState state, List<NodeState> settled) {
        List<String> lost = new ArrayList<>();
        for (NodeState node : settled) {
            paths(node).forEach((peer, paths) -> {
                if (isSettled(state, state.node(peer))) {
                    paths.lost().forEach(address -> lost.add("from " + node.name() + " to " + peer + " at " + address));
                    if (paths.lost().isEmpty() && PromiseRules.hasNoPath(state, node, peer)) {
                        lost.add("from " + node.name() + " to " + peer + " at every address");
                    }
                }
            });
        }
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.warning(
                        Finding.Area.PATHS,
                        Finding.CLUSTER,
                        "A network path between the guards is lost: " + some(lost),
                        "check cable, switch and UDP port 19088 there; to give a network up, remove its addresses"));
    }

    /**
     * What it means for the promises if only so many of five or seven voters are left. Empty while one more may fail. Of three voters,
     * the promises last as long as the quorum.
     */
    public static Optional<String> margin(int voters, int left) {
        int spare = left - 1 - GuardLease.promisesNeeded(voters - 1);
        if (voters <= Majority.WITNESSES + 1 || spare > 0) {
            return Optional.empty();
        }
        return Optional.of(
                spare == 0
                        ? "if one more voter fails, too few are left to promise, and guests end if the log stalls for a whole lease"
                        : "too few voters are left to promise, so guests end if the log stalls for a whole lease");
    }

    /**
     * Empty if all guards have two paths, or share one host. This is advice and no finding of {@link ClusterHealth}, unless the
     * profile needs two.
     */
    public static Optional<Finding> onePath(ClusterState state) {
        if (state.settings() == null || state.isAlone()) {
            return Optional.empty();
        }
        Set<String> pairs = new TreeSet<>();
        for (String name : state.settings().nodes()) {
            paths(state.node(name)).forEach((peer, paths) -> {
                if (paths.working() + paths.lost().size() == 1 && areApart(state.node(name), state.node(peer))) {
                    pairs.add(name.compareTo(peer) < 0 ? name + " and " + peer : peer + " and " + name);
                }
            });
        }
        return pairs.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.warning(
                        Finding.Area.PATHS,
                        Finding.CLUSTER,
                        "The guards have only one network path: guests end if it is away for longer than a lease (between "
                                + some(List.copyOf(pairs)) + ")",
                        "give the hosts addresses in a second network, such as direct cables; a bond over two switches"
                                + " does as well, but guards cannot see it"));
    }

    /** Whether one path is a warning: so short a lease does not outlast a switch that pauses. */
    public static boolean needTwoPaths(ClusterState state) {
        return TimingRule.needsPromises(state.settings().timing());
    }

    private static Map<String, PeerPaths> paths(NodeState node) {
        return node.guard() == null ? Map.of() : node.guard().paths();
    }

    /** Nodes of one host name the same interfaces, though one may know of a new one first. */
    private static boolean areApart(NodeState one, NodeState other) {
        return !hardware(one).containsAll(hardware(other)) && !hardware(other).containsAll(hardware(one));
    }

    private static List<String> hardware(NodeState node) {
        return node.interfaces().stream().map(HostInterface::hardware).toList();
    }

    private static String some(List<String> all) {
        return String.join(", ", all.subList(0, Math.min(MOST_NAMED, all.size())))
                + (all.size() > MOST_NAMED ? " and " + (all.size() - MOST_NAMED) + " more" : "");
    }
}
