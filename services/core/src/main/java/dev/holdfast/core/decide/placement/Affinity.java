package dev.holdfast.core.decide.placement;

import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.message.Snapshot;
import dev.holdfast.core.node.NodeReadiness;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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
        own.forEach(name -> Optional.ofNullable(state.guests().get(name)).ifPresent(partners::add));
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
            return placed.isEmpty()
                            || placed.stream().anyMatch(other -> place(other).equals(node))
                    ? null
                    : notWith(node, placed.getFirst());
        }
        return refusalToJoin(state, guest, node, placed.isEmpty() ? null : placed.getFirst());
    }

    /**
     * A guest that leaves a live node, or keeps failing, may lead the others to one that takes them all. After the loss of a node,
     * some are better than none.
     */
    private static Reason refusalToJoin(ClusterState state, GuestState guest, String node, GuestState leader) {
        boolean failsThere = leader != null
                && guest.attempts().tried().contains(place(leader))
                && (guest.attempts().relocations() > 0
                        || guest.attempts().usedUp(guest.spec().restart()));
        boolean leaves = guest.lastWriter() != null
                && guest.hasNewestVolumeOn(guest.lastWriter().node())
                && state.node(guest.lastWriter().node()).isLive();
        if (leader != null && place(leader).equals(node)) {
            return null;
        }
        if (failsThere) {
            return refusalOfGroup(state, guest, node);
        }
        if (leader != null
                && (!leaves
                        || !guest.hasNewestVolumeOn(place(leader))
                                && refusalOfGroup(state, guest, place(leader)) == null)) {
            return notWith(node, leader);
        }
        return leaves ? refusalOfGroup(state, guest, node) : null;
    }

    /** The others of its group that have a live node, and are not leaving it; the one that was placed last first. */
    private static List<GuestState> placedPartners(ClusterState state, GuestState guest) {
        return group(state, guest).stream()
                .skip(1)
                .filter(other ->
                        place(other) != null && state.node(place(other)).isLive())
                .filter(other -> other.move() == null || !(other.phase() instanceof GuestPhase.Stopping))
                .sorted(Comparator.comparingLong(Affinity::placedAt).reversed())
                .toList();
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
            boolean isExpected = other.isWanted()
                    && !guest.hasNewestVolumeOn(node)
                    && (other.move() == null
                            ? place(other) == null && other.hasNewestVolumeOn(node) && !other.isDamagedOn(node)
                            : node.equals(other.move().to()));
            if (other.mayRunOn(node) || (isExpected || node.equals(other.destination())) && !isOverdue(state, other)) {
                return beside(node, other);
            }
        }
        return null;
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
        long bytes = state.load(node).machineBytes();
        for (GuestState member :
                group(state, guest).stream().filter(GuestState::isWanted).toList()) {
            Reason refusal = refusalOfMember(state, member, node);
            if (refusal != null) {
                return Reason.of(
                        "partner-cannot-follow", "%s, so %s cannot follow (rule together)", refusal, member.name());
            }
            bytes += Candidates.takesRoomOn(member, node) ? 0 : member.machineBytes();
        }
        NodeReadiness readiness = state.node(node).readiness();
        return readiness != null && bytes > state.load(node).machineBytes() && bytes > readiness.memoryBytes()
                ? Reason.of("no-memory-for-group", "%s lacks the memory for all of them (rule together)", node)
                : null;
    }

    private static Reason refusalOfMember(ClusterState state, GuestState member, String node) {
        Reason refusal = Candidates.refusalApartFromMemory(state, member, node);
        if (refusal == null
                && member.lastWriter() != null
                && !member.hasNewestVolumeOn(node)
                && !member.replicas().containsKey(node)) {
            return Reason.of("no-replica", "%s holds no replica", node);
        }
        if (refusal == null && member.hasNewestVolumeOn(node) && member.isDamagedOn(node)) {
            return StorageFaults.cause(member, node);
        }
        if (refusal == null && member.lacks().containsKey(node)) {
            return Reason.of("node-lacks", "%s %s", node, member.lacks().get(node));
        }
        return refusal != null ? refusal : refusalByApart(state, member, node);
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
            for (GuestState other :
                    member.isWanted() ? partners(state, member, NodeRules::apart) : List.<GuestState>of()) {
                if (node.equals(place(other))
                        || other.isWanted() && other.spec().nodes().allowed().equals(List.of(node))) {
                    return member == guest
                            ? Reason.of("must-run-apart", "it must run apart from %s", other.name())
                            : Reason.of(
                                    "partner-must-run-apart",
                                    "its partner %s must run apart from %s",
                                    member.name(),
                                    other.name());
                }
            }
        }
        return placedPartners(state, guest).stream()
                .limit(1)
                .filter(leader -> !place(leader).equals(node)
                        && (placedAt(leader) > placedAt(guest) || refusalOfGroup(state, guest, node) != null))
                .findFirst()
                .map(Affinity::partnerElsewhere)
                .orElse(null);
    }

    public static Reason partnerElsewhere(GuestState partner) {
        return Reason.of(
                "partner-elsewhere", "it must run together with %s, which is on %s", partner.name(), place(partner));
    }
}
