package dev.holdfast.core.decide.placement;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.GuestNetwork;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.MachineNetwork;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.node.Carrier;
import dev.holdfast.core.node.HostInterface;
import dev.holdfast.core.node.MachineHost;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.plan.Move;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the interfaces of a node mean for guests that use them, for an address or as a bridge: see {@link Carrier}. A node that
 * names no interfaces is not judged, so a journal without them leads to the same decisions as before.
 */
public final class GuestLinks {

    private GuestLinks() {}

    /** Why no client would reach the guest on that node; null if nothing of that kind is known. */
    public static Reason refusal(GuestSpec guest, NodeState node) {
        boolean namesAll = !node.interfaces().isEmpty() && node.interfaces().size() < MachineHost.MOST_INTERFACES;
        if (namesAll && guest.network() != null && find(node, guest.network().interfaceName()).isEmpty()) {
            return Reason.of("no-interface", "%s has no interface %s", node.name(), guest.network().interfaceName());
        }
        return used(guest, node, carrier -> !carrier.isPresent())
                .map(name -> Reason.of("no-carrier", "%s has no carrier on %s", node.name(), name))
                .orElse(null);
    }

    /** What may be a mistake in the guest's address, by the networks of that node. The guest runs all the same. */
    public static Optional<String> doubt(GuestSpec guest, NodeState node) {
        if (guest.network() == null) {
            return Optional.empty();
        }
        String name = guest.network().interfaceName();
        HostInterface used = find(node, name).orElse(null);
        if (used == null || used.reaches(guest.address())) {
            return Optional.empty();
        }
        if (node.interfaces().stream().anyMatch(other -> other.reaches(guest.address()))) {
            return Optional.of(node.name() + " has the network of " + guest.address() + " on another interface than " + name);
        }
        return used.addresses().isEmpty()
                ? Optional.empty()
                : Optional.of(guest.address() + " is outside the network of " + name + " on " + node.name() + " ("
                        + String.join(", ", used.addresses()) + ")");
    }

    /** A running guest leaves an interface that is down, if another node has a steady link and a replica. */
    public static boolean leave(Turn turn, GuestState guest, Runner runner) {
        ClusterState state = turn.state();
        if (!isFreshBeat(turn, runner) || !isDown(guest.spec(), state.node(runner.node())) || state.isHalted()) {
            return false;
        }
        Optional<String> target = Candidates.of(state, guest, runner.node()).ranked().stream()
                .filter(node -> used(guest.spec(), state.node(node), carrier -> carrier != Carrier.UP).isEmpty())
                .findFirst();
        target.ifPresent(node ->
                turn.decide(Rule.PLACEMENT, new GuestEvent.MoveBegun(guest.name(), new Move(Move.Purpose.EVACUATION, node))));
        return target.isPresent();
    }

    /**
     * A live node with a newer replica than the best candidate's, whose link may be back in a moment: it has just dropped, or the
     * candidate's has just returned. Both states end within seconds.
     */
    public static Optional<String> awaited(ClusterState state, GuestState guest, String best) {
        GuestSpec spec = guest.spec();
        if (spec.network() == null && spec.machine() == null) {
            return Optional.empty();
        }
        boolean switchReturns = used(spec, state.node(best), Carrier.RETURNED::equals).isPresent();
        Predicate<Carrier> mayReturn = carrier -> carrier == Carrier.DROPPED || carrier == Carrier.DOWN && switchReturns;
        return state.settings().nodes().stream()
                .filter(node -> state.node(node).takesGuests() && guest.allows(node) && used(spec, state.node(node), mayReturn).isPresent())
                .filter(node -> guest.replicas().containsKey(node) && !guest.replicas().get(best).isAtLeast(guest.replicas().get(node)))
                .findFirst();
    }

    private static boolean isDown(GuestSpec guest, NodeState node) {
        return used(guest, node, Carrier.DOWN::equals).isPresent();
    }

    /** If the log is behind the same cable, heartbeats queue up and report its loss when it is back. Those move nothing. */
    private static boolean isFreshBeat(Turn turn, Runner runner) {
        return turn.input().body() instanceof Heartbeat beat && beat.node().equals(runner.node()) && beat.ackedSeq() == beat.seq() - 1;
    }

    /** The first interface of the guest that is in such a state on the node. */
    private static Optional<String> used(GuestSpec guest, NodeState node, Predicate<Carrier> state) {
        if (guest.network() == null && guest.machine() == null) {
            return Optional.empty();
        }
        return Stream.concat(
                        Stream.ofNullable(guest.network()).map(GuestNetwork::interfaceName),
                        Stream.ofNullable(guest.machine()).flatMap(machine -> machine.network().stream()).map(MachineNetwork::bridge))
                .filter(Objects::nonNull)
                .filter(name -> find(node, name).map(HostInterface::carrier).filter(state).isPresent())
                .findFirst();
    }

    private static Optional<HostInterface> find(NodeState node, String name) {
        return node.interfaces().stream().filter(each -> each.names().contains(name)).findFirst();
    }
}
