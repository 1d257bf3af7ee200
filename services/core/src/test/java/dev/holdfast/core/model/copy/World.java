package dev.holdfast.core.model.copy;

import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.Message;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * One moment of the model.
 *
 * @param state what the product's decision maker knows
 * @param open orders that are not carried out yet, oldest first
 * @param faults how many have happened
 * @param isGivenUp whether a copy without the write was chosen while no node could offer it
 * @param wrong what must not be; null if all is well
 */
record World(
        List<Node> nodes,
        ClusterState state,
        List<GuestEvent.GuestOrder> open,
        int faults,
        boolean isGivenUp,
        String wrong) {

    GuestState guest() {
        return state.guests().get("db");
    }

    Node node(String name) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    World with(Node next) {
        List<Node> changed = nodes.stream()
                .map(node -> node.name().equals(next.name()) ? next : node)
                .toList();
        return new World(changed, state, open, faults, isGivenUp, wrong);
    }

    World with(ClusterState next) {
        return new World(nodes, next, open, faults, isGivenUp, wrong);
    }

    World withOpen(List<GuestEvent.GuestOrder> orders) {
        return new World(nodes, state, orders, faults, isGivenUp, wrong);
    }

    World withFault() {
        return new World(nodes, state, open, faults + 1, isGivenUp, wrong);
    }

    World wrongIf(boolean isWrong, String what) {
        return isWrong && wrong == null ? new World(nodes, state, open, faults, isGivenUp, what) : this;
    }

    /** @param overlooked what a mistake makes of the state before each record */
    World hear(Message message, UnaryOperator<ClusterState> overlooked) {
        DecisionMaker.Outcome outcome = DecisionMaker.decide(
                overlooked.apply(state), new Input(new Position("reports", 0), false, "db", message));
        List<GuestEvent.GuestOrder> orders = new ArrayList<>(open);
        boolean givesUp = isGivenUp;
        for (Decision decision : outcome.decisions()) {
            if (decision.event() instanceof GuestEvent.GuestOrder order) {
                orders.add(order);
                givesUp |= order instanceof GuestEvent.PromoteReplica
                        && nodes.stream().noneMatch(Node::offersWrite);
            }
        }
        return new World(nodes, outcome.state(), List.copyOf(orders), faults, givesUp, wrong);
    }
}
