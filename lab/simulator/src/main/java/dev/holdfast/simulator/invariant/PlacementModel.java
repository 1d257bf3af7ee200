package dev.holdfast.simulator.invariant;

import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the rules let a guest run. It reads specifications and recorded facts, and shares no code with the product's placement.
 * Simulated nodes have memory and links for all guests, so neither counts here.
 */
record PlacementModel(ClusterState state) {

    /** Whether it has an order or a strict rule that can keep it from starting. */
    boolean isBound(GuestState guest) {
        return !guest.spec().predecessors().isEmpty() || hasStrictRule(guest);
    }

    boolean hasStrictRule(GuestState guest) {
        return Stream.concat(linked(guest, NodeRules::together), rivals(guest))
                .findAny()
                .isPresent();
    }

    /** The guests that it must run apart from. */
    Stream<GuestState> rivals(GuestState guest) {
        return linked(guest, NodeRules::apart);
    }

    /** The guest itself, then all that must run together with it, also through others. */
    List<GuestState> group(GuestState guest) {
        List<GuestState> group = new ArrayList<>(List.of(guest));
        Set<String> seen = new TreeSet<>(Set.of(guest.name()));
        for (int at = 0; at < group.size(); at++) {
            linked(group.get(at), NodeRules::together)
                    .filter(other -> seen.add(other.name()))
                    .forEach(group::add);
        }
        return group;
    }

    private Stream<GuestState> linked(GuestState guest, Function<NodeRules, List<String>> rule) {
        return state.guests().values().stream()
                .filter(other -> rule.apply(guest.spec().nodes()).contains(other.name())
                        || rule.apply(other.spec().nodes()).contains(guest.name()));
    }

    /** The live nodes where the others of its group run or go. A node that a guest is leaving does not count. */
    Set<String> partnerNodes(GuestState guest) {
        return group(guest).stream()
                .skip(1)
                .filter(other -> other.move() == null || !(other.phase() instanceof GuestPhase.Stopping))
                .flatMap(other -> other.destination() != null
                        ? Stream.of(other.destination())
                        : other.runners().stream().map(Runner::node))
                .filter(node -> state.node(node).isLive())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether the node is open to the guest, has its data, and runs none of its rivals. */
    boolean takes(GuestState guest, String node) {
        boolean hasData = guest.lastWriter() == null
                || (guest.hasNewestVolumeOn(node)
                        ? !guest.isDamagedOn(node)
                        : guest.replicas().containsKey(node));
        return hasData
                && state.isNode(node)
                && state.node(node).takesGuests()
                && guest.spec().allows(node)
                && rivals(guest).noneMatch(rival -> rival.mayRunOn(node));
    }

    /** Whether the node takes all of its group that should run. */
    boolean takesGroup(GuestState guest, String node) {
        return group(guest).stream()
                .filter(GuestState::isWanted)
                .allMatch(member -> takes(member, node) && !member.lacks().containsKey(node));
    }

    /** Whether a rival of its group is on its way to the node, or is to start there again. */
    boolean isReserved(GuestState guest, String node) {
        return group(guest).stream()
                .flatMap(this::rivals)
                .anyMatch(rival -> node.equals(rival.destination())
                        || rival.move() != null && node.equals(rival.move().to())
                        || rival.isWanted() && rival.hasNewestVolumeOn(node));
    }

    /** Whether its newest volume is on a live node, so that it can move without loss. */
    boolean hasLiveVolume(GuestState guest) {
        return guest.lastWriter() != null
                && guest.hasNewestVolumeOn(guest.lastWriter().node())
                && state.node(guest.lastWriter().node()).isLive();
    }

    /** Whether it answers on a live node. */
    boolean answers(String name) {
        return state.guests().get(name) instanceof GuestState guest
                && guest.phase() instanceof GuestPhase.Running running
                && running.answering()
                && state.node(running.runner().node()).isLive();
    }
}
