package dev.holdfast.core.decide.placement;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.plan.HostState;
import dev.holdfast.core.plan.Move;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.sorted.Sorted;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.volume.Snapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/**
 * The nodes a guest could go to, best first: not failed on before, freshest replica, then the node asked for, then the
 * guest's preferences, then load, then the order of the nodes; and why the others were refused.
 *
 * @param refusal why a node was refused; null if it was not
 */
public record Candidates(List<String> ranked, ClusterSettings settings, Function<String, Reason> refusal) {

    /** From this load on, a node comes after one that leads the log. */
    private static final double CROWDED = 0.8;

    /**
     * Candidates that hold a replica.
     *
     * @param except a node not to be considered; null for none
     */
    public static Candidates of(ClusterState state, GuestState guest, String except) {
        List<String> ranked = new ArrayList<>();
        for (String node : guest.replicas().keySet()) {
            if (!node.equals(except) && refusalOf(state, guest, node) == null) {
                ranked.add(node);
            }
        }
        ranked.sort(Comparator.comparing(guest::isDamagedOn)
                .thenComparing(ReadinessRules.readyFirst(state, guest))
                .thenComparing(untriedFirst(guest))
                .thenComparing(node -> !guest.isMirroredOn(node))
                .thenComparing(node -> guest.replication().check(node, false).damage() != null)
                .thenComparing(Affinity.groupFirst(state, guest))
                .thenComparing(byFreshness(guest))
                .thenComparing(askedFirst(guest))
                .thenComparing(byPreference(state, guest)));
        return new Candidates(ranked, state.settings(), node -> node.equals(except) ? null : refusalOf(state, guest, node));
    }

    /** Candidates for a guest that has no data yet. */
    public static Candidates forNewGuest(ClusterState state, GuestState guest) {
        List<String> targets = guest.spec().replication().targets();
        Collection<String> possible = targets.isEmpty() ? state.settings().nodes() : Sorted.set(targets);
        List<String> ranked = new ArrayList<>();
        for (String node : possible) {
            if (refusalOfNode(state, guest, node) == null) {
                ranked.add(node);
            }
        }
        ranked.sort(ReadinessRules.readyFirst(state, guest)
                .thenComparing(untriedFirst(guest))
                .thenComparing(askedFirst(guest))
                .thenComparing(Affinity.groupFirst(state, guest))
                .thenComparing(byPreference(state, guest)));
        return new Candidates(ranked, state.settings(), node -> refusalOfNode(state, guest, node));
    }

    /** Why the others were refused, in the order of the nodes. Worded only when asked for: that is a sentence for each node. */
    public List<Reason> refused() {
        return settings.nodes().stream().map(refusal).filter(Objects::nonNull).toList();
    }

    /** The best one; null if there is none. */
    public String best() {
        return ranked.isEmpty() ? null : ranked.getFirst();
    }

    /**
     * The node to which a guest that runs goes back: one its owner prefers to where it is, that did not turn it away
     * before, and whose replica is of the present run, so that little is left to send. Null for none.
     */
    public static String preferredTo(ClusterState state, GuestState guest, Runner runner) {
        List<String> preferred = guest.spec().nodes().preferred();
        int here = preferred.indexOf(runner.node());
        return preferred.subList(0, here < 0 ? preferred.size() : here).stream()
                .filter(node -> !guest.attempts().tried().contains(node))
                .filter(node -> refusalOf(state, guest, node) == null)
                .filter(node -> guest.replicas().get(node).epoch() == runner.epoch())
                .findFirst()
                .orElse(null);
    }

    /** Why the guest cannot be recovered there; null if it can. */
    public static Reason refusalOf(ClusterState state, GuestState guest, String node) {
        Reason refusal = refusalOfNode(state, guest, node);
        if (refusal != null) {
            return refusal;
        }
        if (!guest.replicas().containsKey(node)) {
            return Reason.of("no-replica", "%s holds no replica", node);
        }
        if (guest.rollback().flatMap(guest::snapshot).filter(named -> !named.nodes().contains(node)).isPresent()) {
            return Reason.of(
                    "no-rollback-snapshot",
                    "%s lacks the snapshot to roll back to; to start without it, run 'guest rollback %s --cancel'",
                    node,
                    guest.name());
        }
        return runsOnLiveNode(state, guest) ? ReadinessRules.lack(state, guest, node) : null;
    }

    private static boolean runsOnLiveNode(ClusterState state, GuestState guest) {
        return guest.phase() instanceof GuestPhase.Running running && state.node(running.runner().node()).isLive();
    }

    /** Why the node takes no guest, or not this one; null if it does. */
    public static Reason refusalOfNode(ClusterState state, GuestState guest, String name) {
        Reason refusal = refusalApartFromPool(state, guest, name);
        return refusal != null ? refusal : refusalByPool(state.node(name));
    }

    /**
     * Why a guest whose newest volume is on the node does not start there; null if it may. It does not come to the
     * pool, it is on it: only a faulted one keeps it from starting.
     */
    public static Reason refusalToStay(ClusterState state, GuestState guest, String name) {
        Reason refusal = refusalApartFromPool(state, guest, name);
        return refusal != null || !StorageFaults.isFaulted(state.node(name)) ? refusal : refusalByPool(state.node(name));
    }

    /** Whether only the node's pool keeps the guest from it. */
    public static boolean isRefusedByPool(ClusterState state, GuestState guest, String name) {
        return refusalApartFromPool(state, guest, name) == null && refusalByPool(state.node(name)) != null;
    }

    private static Reason refusalByPool(NodeState node) {
        return node.poolTrouble() == null ? null : Reason.of("pool-unfit", "%s's %s", node.name(), node.poolTrouble());
    }

    /** As {@link #refusalOfNode}, for whoever counts the memory of machines and the rules between guests itself. */
    static Reason refusalApartFromMemory(ClusterState state, GuestState guest, String name) {
        Reason refusal = refusalApartFromPool(state, guest, name, false);
        return refusal != null ? refusal : refusalByPool(state.node(name));
    }

    private static Reason refusalApartFromPool(ClusterState state, GuestState guest, String name) {
        return refusalApartFromPool(state, guest, name, true);
    }

    private static Reason refusalApartFromPool(
            ClusterState state, GuestState guest, String name, boolean countsMemory) {
        NodeState node = state.node(name);
        if (!state.isNode(name)) {
            return Answer.noNode(state, name);
        }
        if (state.isGuestless(name)) {
            return Reason.of("guestless-voter", "%s is a voter without guests", name);
        }
        if (!guest.isTarget(name)) {
            return Reason.of(
                    "not-a-target",
                    "%s is not in replication.targets %s",
                    name,
                    guest.spec().replication().targets());
        }
        if (node.liveness() != Liveness.LIVE) {
            return Reason.of("node-state", "%s is %s", name, node.liveness().word());
        }
        if (node.closed() != null) {
            return Reason.of("node-closed", "%s is %s", name, node.closed());
        }
        if (!node.hasGuard()) {
            return Reason.of("no-guard", "%s has no guard", name);
        }
        if (!guest.spec().nodes().allows(name)) {
            return Reason.of("node-not-allowed", "%s is not among the nodes allowed", name);
        }
        Reason lacking = countsMemory
                ? MachineHosting.refusal(state, guest, name)
                : MachineHosting.refusalApartFromMemory(guest, node);
        Reason refusal = lacking != null ? lacking : GuestLinks.refusal(guest.spec(), node);
        return refusal != null || !countsMemory ? refusal : Affinity.refusal(state, guest, name);
    }

    /**
     * A node the guest kept failing on comes last, even with a fresher replica, once restarts are used up; and the one to
     * which it is relocated for that comes first, until they are used up there too.
     */
    private static Comparator<String> untriedFirst(GuestState guest) {
        boolean usedUp = guest.attempts().usedUp(guest.spec().restart());
        boolean relocates = !usedUp && guest.move() != null && guest.move().purpose() == Move.Purpose.RELOCATION;
        return Comparator.<String, Boolean>comparing(node -> !(relocates && node.equals(guest.move().to())))
                .thenComparing(node -> usedUp && guest.attempts().tried().contains(node));
    }

    private static Comparator<String> askedFirst(GuestState guest) {
        return Comparator.comparing(node -> guest.move() == null || !node.equals(guest.move().to()));
    }

    private static Comparator<String> byFreshness(GuestState guest) {
        return (a, b) -> {
            Snapshot one = guest.replicas().get(a);
            Snapshot other = guest.replicas().get(b);
            if (one.isAtLeast(other) && other.isAtLeast(one)) {
                return 0;
            }
            return one.isAtLeast(other) ? -1 : 1;
        };
    }

    /** What is on its way there counts: all guests of a node that failed are placed before the first of them starts. */
    private static Comparator<String> byPreference(ClusterState state, GuestState guest) {
        return byPreference(state, guest, node -> state.load(node).guests());
    }

    /** @param load how many guests a node has */
    static Comparator<String> byPreference(ClusterState state, GuestState guest, ToLongFunction<String> load) {
        ToDoubleFunction<String> share = node -> share(state, node, state.load(node).demand().plus(guest.demand()));
        return Comparator.<String>comparingInt(node -> rankOf(guest, node))
                .thenComparingInt(node -> Affinity.brokenPreferences(state, guest, node))
                .thenComparing(node -> share.applyAsDouble(node) > CROWDED)
                .thenComparing(node -> state.node(node).leads())
                .thenComparingDouble(node -> guest.demand().equals(Usage.NONE) ? 0 : share.applyAsDouble(node))
                .thenComparingLong(load)
                .thenComparingInt(state::positionOf);
    }

    /** Its place in {@code nodes.preferred}; all others come last. */
    public static int rankOf(GuestState guest, String node) {
        List<String> preferred = guest.spec().nodes().preferred();
        return preferred.contains(node) ? preferred.indexOf(node) : preferred.size();
    }

    /** Whether it may run there, or is on its way. */
    public static boolean takesRoomOn(GuestState guest, String node) {
        return guest.mayRunOn(node) || node.equals(guest.destination());
    }

    /** What that takes of the node, where 1 is all; 0 while its size is not known. */
    public static double share(ClusterState state, String node, Usage demand) {
        HostState host = state.plans().hosts().get(node);
        return host == null ? 0 : demand.shareOf(host.facts().capacity());
    }
}
