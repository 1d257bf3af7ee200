package dev.holdfast.core.decide.placement;

import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.NodeReadiness;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeLoad;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Rules between guests. A rule binds both guests, whichever file has it. Guests that must run together move one after the other:
 * the one that was placed last leads.
 */
public final class Affinity {

    private Affinity() {}

    /** The guests that it shares a rule of that kind with. */
    public static List<GuestState> partners(
            ClusterState state, GuestState guest, Function<NodeRules, List<String>> rule) {
        List<String> own = rule.apply(guest.spec().nodes());
        List<String> naming = state.guestsNaming(guest.name());
        if (own.isEmpty() && naming.isEmpty()) {
            return List.of();
        }
        List<GuestState> partners = new ArrayList<>();
        own.stream().map(state.guests()::get).filter(Objects::nonNull).forEach(partners::add);
        for (String name : naming) {
            GuestState other = state.guests().get(name);
            if (!own.contains(name) && rule.apply(other.spec().nodes()).contains(guest.name())) {
                partners.add(other);
            }
        }
        return partners;
    }

    /** Itself first, then all that must run together with it, also through others. */
    public static List<GuestState> group(ClusterState state, GuestState guest) {
        List<GuestState> group = new ArrayList<>(List.of(guest));
        for (int at = 0; at < group.size(); at++) {
            for (GuestState partner : partners(state, group.get(at), NodeRules::together)) {
                if (group.stream().noneMatch(member -> member.name().equals(partner.name()))) {
                    group.add(partner);
                }
            }
        }
        return group;
    }

    /** Where it is going, or else may run; null for nowhere. */
    public static String place(GuestState guest) {
        if (guest.destination() != null) {
            return guest.destination();
        }
        if (guest.phase() instanceof GuestPhase.Running running) {
            return running.runner().node();
        }
        return guest.runners().isEmpty() ? null : guest.runners().getLast().node();
    }

    /** The strict rule that keeps it from the node; null for none. Whether it is moving makes no difference. */
    public static Reason refusal(ClusterState state, GuestState guest, String node) {
        Reason apart = refusalByApart(state, guest, node);
        if (apart != null || partners(state, guest, NodeRules::together).isEmpty()) {
            return apart;
        }
        List<GuestState> placed = placedPartners(state, guest);
        if (guest.hasNewestVolumeOn(node)) {
            boolean mayStay = placed.isEmpty()
                    || placed.stream().anyMatch(other -> place(other).equals(node));
            return mayStay ? null : notWith(node, placed.getFirst());
        }
        if (placed.isEmpty()) {
            // After the loss of a node, it is better to start some of the group than none.
            return leavesLiveNode(state, guest) ? refusalOfGroup(state, guest, node) : null;
        }
        return refusalBesideLeader(state, guest, node, placed.getFirst());
    }

    /** A guest goes to its leader's node. If it may lead the group away instead, it goes to a node that takes them all. */
    private static Reason refusalBesideLeader(ClusterState state, GuestState guest, String node, GuestState leader) {
        if (place(leader).equals(node)) {
            return null;
        }
        return mayLeadAway(state, guest, place(leader)) ? refusalOfGroup(state, guest, node) : notWith(node, leader);
    }

    private static boolean mayLeadAway(ClusterState state, GuestState guest, String leadersNode) {
        if (keepsFailingOn(guest, leadersNode)) {
            return true;
        }
        if (!leavesLiveNode(state, guest)) {
            return false;
        }
        boolean leavesLeadersNode = guest.hasNewestVolumeOn(leadersNode);
        return leavesLeadersNode || refusalOfGroup(state, guest, leadersNode) != null;
    }

    private static boolean keepsFailingOn(GuestState guest, String node) {
        boolean hasUsedUpRestarts = guest.attempts().relocations() > 0
                || guest.attempts().usedUp(guest.spec().restart());
        return hasUsedUpRestarts && guest.attempts().tried().contains(node);
    }

    /** Whether its newest volume is on a live node, so that going elsewhere is a move and no failover. */
    private static boolean leavesLiveNode(ClusterState state, GuestState guest) {
        return guest.lastWriter() != null
                && guest.hasNewestVolumeOn(guest.lastWriter().node())
                && state.node(guest.lastWriter().node()).isLive();
    }

    /**
     * As {@link #refusal}, for a guest that is supposed to leave its home. It knows one node for each guest, and no moves or
     * failed starts. Alerts store the result, so a change needs a version of the rules.
     *
     * @param places the supposed node of each guest, by name
     */
    static Reason supposedRefusal(
            ClusterState state, GuestState guest, String home, String node, Map<String, String> places) {
        for (GuestState other : partners(state, guest, NodeRules::apart)) {
            if (node.equals(places.get(other.name()))) {
                return beside(node, other);
            }
        }
        for (GuestState other : group(state, guest)) {
            String place = places.get(other.name());
            boolean isOnThirdNode = place != null && !place.equals(home) && !place.equals(node);
            if (isOnThirdNode) {
                return notWith(node, other);
            }
        }
        return null;
    }

    /** The others of its group that have a live node, and are not leaving it; the one that was placed last first. */
    private static List<GuestState> placedPartners(ClusterState state, GuestState guest) {
        return group(state, guest).stream()
                .skip(1)
                .filter(other ->
                        place(other) != null && state.node(place(other)).isLive())
                .filter(other -> !isStoppingForMove(other))
                .sorted(Comparator.comparingLong(Affinity::placedAt).reversed())
                .toList();
    }

    private static boolean isStoppingForMove(GuestState guest) {
        return guest.move() != null && guest.phase() instanceof GuestPhase.Stopping;
    }

    private static long placedAt(GuestState guest) {
        return guest.destination() != null
                ? Long.MAX_VALUE
                : guest.runners().getLast().epoch();
    }

    /** Words a refusal by the rule apart. */
    public static Reason beside(String node, GuestState other) {
        return Reason.of("rule-apart", "%s has %s (rule apart)", node, other.name());
    }

    /** Words a refusal by the rule together. */
    public static Reason notWith(String node, GuestState other) {
        return Reason.of("rule-together", "%s does not run %s (rule together)", node, other.name());
    }

    /** A guest that is about to start again where its volume is keeps that node from newcomers. */
    public static Reason refusalByApart(ClusterState state, GuestState guest, String node) {
        for (GuestState other : partners(state, guest, NodeRules::apart)) {
            boolean isNewcomer = !guest.hasNewestVolumeOn(node);
            boolean claimsNode = node.equals(other.destination()) || (isNewcomer && isExpectedOn(other, node));
            if (other.mayRunOn(node) || (claimsNode && !isOverdue(state, other))) {
                return beside(node, other);
            }
        }
        return null;
    }

    /** Whether it is asked to move there, or is about to start again there. */
    private static boolean isExpectedOn(GuestState guest, String node) {
        if (!guest.isWanted()) {
            return false;
        }
        if (guest.move() != null) {
            return node.equals(guest.move().to());
        }
        return place(guest) == null && guest.hasNewestVolumeOn(node) && !guest.isDamagedOn(node);
    }

    /** It has waited for a required guest beyond its afterLimit, so it keeps no node: that guest may need the node itself. */
    private static boolean isOverdue(ClusterState state, GuestState guest) {
        Duration since = guest.plan().waitsSince();
        return state.hasRules(RulesVersion.V4)
                && since != null
                && guest.waiting() != null
                && !guest.spec().requires().isEmpty()
                && state.clock().now().minus(since).compareTo(guest.spec().afterLimit()) > 0;
    }

    /** Why the node does not take all of its group that are wanted; null if it does. */
    public static Reason refusalOfGroup(ClusterState state, GuestState guest, String node) {
        NodeLoad load = state.load(node);
        for (GuestState member :
                group(state, guest).stream().filter(GuestState::isWanted).toList()) {
            Reason refusal = refusalOfMember(state, member, node);
            if (refusal != null) {
                return Reason.of(
                        "partner-cannot-follow", "%s, so %s cannot follow (rule together)", refusal, member.name());
            }
            load = Candidates.takesRoomOn(member, node) ? load : load.plus(member);
        }
        NodeReadiness readiness = state.node(node).readiness();
        boolean needsMemory = load.machineBytes() > state.load(node).machineBytes();
        int qemus = state.hasRules(RulesVersion.V4) ? load.machines() : 0;
        boolean lacksMemory =
                needsMemory && readiness != null && ReadinessRules.bytesLeft(readiness, load.machineBytes(), qemus) < 0;
        return lacksMemory
                ? Reason.of("no-memory-for-group", "%s lacks the memory for all of them (rule together)", node)
                : null;
    }

    private static Reason refusalOfMember(ClusterState state, GuestState member, String node) {
        Reason refusal = Candidates.refusalApartFromMemory(state, member, node);
        if (refusal != null) {
            return refusal;
        }
        boolean hasCopyThere =
                member.hasNewestVolumeOn(node) || member.replicas().containsKey(node);
        if (member.lastWriter() != null && !hasCopyThere) {
            return Reason.of("no-replica", "%s holds no replica", node);
        }
        if (member.hasNewestVolumeOn(node) && member.isDamagedOn(node)) {
            return StorageFaults.cause(member, node);
        }
        if (member.lacks().containsKey(node)) {
            return Reason.of("node-lacks", "%s %s", node, member.lacks().get(node));
        }
        return refusalByApart(state, member, node);
    }

    /** Nodes with fresh replicas of its group first, then those that take all of it, then those with its mirrors. */
    static Comparator<String> groupFirst(ClusterState state, GuestState guest) {
        List<GuestState> group = group(state, guest);
        return group.size() == 1
                ? (_, _) -> 0
                : Comparator.<String>comparingLong(node -> group.stream()
                                .filter(member ->
                                        farAhead(state, member, node).findAny().isPresent())
                                .count())
                        .thenComparing(node -> refusalOfGroup(state, guest, node) != null)
                        .thenComparingLong(node -> -group.stream()
                                .filter(member -> member.isMirroredOn(node))
                                .count());
    }

    /** The live nodes whose replica is much newer than the one on that node. */
    public static Stream<String> farAhead(ClusterState state, GuestState guest, String node) {
        Snapshot own = guest.replicas().get(node);
        return guest.replicas().keySet().stream()
                .filter(other -> own != null
                        && state.node(other).isLive()
                        && ReadinessRules.isFarAhead(guest, guest.replicas().get(other), own));
    }

    /** How many of its preferred rules it would break on the node. */
    public static int brokenPreferences(ClusterState state, GuestState guest, String node) {
        int broken = 0;
        for (GuestState other : partners(state, guest, NodeRules::preferTogether)) {
            broken += place(other) != null && !node.equals(place(other)) ? 1 : 0;
        }
        for (GuestState other : partners(state, guest, NodeRules::preferApart)) {
            broken += node.equals(place(other)) ? 1 : 0;
        }
        return broken;
    }

    /** The strict rule for which a guest has to leave the node that it runs on; null for none. */
    public static Reason broken(ClusterState state, GuestState guest, String node) {
        for (GuestState member : group(state, guest)) {
            if (member != guest && member.isWanted() && !member.allows(node)) {
                return Reason.of(
                        "partner-not-allowed",
                        "it must run together with %s, which is not allowed on %s",
                        member.name(),
                        node);
            }
            Reason apart = member.isWanted() ? brokenApart(state, guest, member, node) : null;
            if (apart != null) {
                return apart;
            }
        }
        List<GuestState> placed = placedPartners(state, guest);
        if (placed.isEmpty() || place(placed.getFirst()).equals(node)) {
            return null;
        }
        GuestState leader = placed.getFirst();
        boolean mustFollow = placedAt(leader) > placedAt(guest) || refusalOfGroup(state, guest, node) != null;
        return mustFollow ? partnerElsewhere(leader) : null;
    }

    /** The rule apart that a member of the guest's group breaks on the node; null for none. */
    private static Reason brokenApart(ClusterState state, GuestState guest, GuestState member, String node) {
        for (GuestState other : partners(state, member, NodeRules::apart)) {
            boolean canRunOnlyThere =
                    other.isWanted() && other.spec().nodes().allowed().equals(List.of(node));
            if (node.equals(place(other)) || canRunOnlyThere) {
                return member == guest
                        ? Reason.of("must-run-apart", "it must run apart from %s", other.name())
                        : Reason.of(
                                "partner-must-run-apart",
                                "its partner %s must run apart from %s",
                                member.name(),
                                other.name());
            }
        }
        return null;
    }

    public static Reason partnerElsewhere(GuestState partner) {
        return Reason.of(
                "partner-elsewhere", "it must run together with %s, which is on %s", partner.name(), place(partner));
    }
}
