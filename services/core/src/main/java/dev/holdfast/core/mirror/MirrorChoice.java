package dev.holdfast.core.mirror;

import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Where the node that runs a machine wants its mirror. No choice can harm: only a recorded mirror counts. */
public final class MirrorChoice {
    private MirrorChoice() {}

    /** The nodes that could hold it, the best first. During a live migration that is the other node of the two. */
    public static List<NodeState> ranked(
            GuestState guest, String owner, Collection<NodeState> nodes, Collection<GuestState> guests) {
        // Its writes would wait for a log that is cut off too.
        boolean isDisarmed = nodes.stream().anyMatch(node -> node.name().equals(owner) && node.isDisarmed());
        Optional<String> partner =
                guest.openMigration().map(open -> open.otherThan(owner).node());
        List<String> preferred = guest.spec().nodes().preferred();
        return nodes.stream()
                .filter(node -> partner.map(node.name()::equals)
                        .orElseGet(() -> !isDisarmed && !node.name().equals(owner) && isFit(guest, node)))
                .sorted(Comparator.<NodeState, Boolean>comparing(node -> !couldStart(guest, node, guests))
                        .thenComparing(node ->
                                preferred.contains(node.name()) ? preferred.indexOf(node.name()) : preferred.size())
                        .thenComparing(NodeState::leads)
                        .thenComparing(node -> node.running().size())
                        .thenComparing(NodeState::name))
                .toList();
    }

    /** A mirror elsewhere keeps the data too, but a failover has to wait for its node. */
    public static boolean couldStart(GuestState guest, NodeState node, Collection<GuestState> guests) {
        return node.closed() == null
                && !guest.lacks().containsKey(node.name())
                && guests.stream().noneMatch(other -> keepsFrom(guest, other, node.name()));
    }

    /** Machines that must run together need their mirrors on one node; the first by name chooses it. */
    private static boolean keepsFrom(GuestState guest, GuestState other, String node) {
        Predicate<Function<NodeRules, List<String>>> share =
                rule -> rule.apply(guest.spec().nodes()).contains(other.name())
                        || rule.apply(other.spec().nodes()).contains(guest.name());
        return other.mayRunOn(node) && share.test(NodeRules::apart)
                || share.test(NodeRules::together)
                        && (!other.allows(node)
                                || other.name().compareTo(guest.name()) < 0
                                        && other.completeMirror().isPresent()
                                        && !other.isMirroredOn(node));
    }

    /** A suspect node is judged by its answers. */
    private static boolean isFit(GuestState guest, NodeState node) {
        return guest.spec().replication().isSynchronous()
                && !guest.replication().isPaused()
                && guest.allows(node.name())
                && node.incarnation() != null
                && node.isActing(node.incarnation())
                && node.shutdown() == null
                && node.poolTrouble() == null;
    }
}
