package dev.holdfast.console.act;

import dev.holdfast.core.health.OnPromises;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.view.cost.Cost;
import dev.holdfast.view.cost.DryRun;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.overview.Overview;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The questions before acts on a node. Each expects that {@link AvailableActions} offers its act. */
final class NodeQuestions {

    private static final int GUESTS_NAMED = 20;

    private final Overview overview;
    private final ClusterState state;
    private final NodeState node;
    private final String name;

    NodeQuestions(Overview overview, String name) {
        this.overview = overview;
        this.state = overview.state();
        this.node = state.node(name);
        this.name = name;
    }

    Question beginMaintenance() {
        ClusterState after =
                DryRun.of(state, new OperatorCommand.BeginMaintenance(name)).after();
        List<String> here = guestsHere();
        List<String> moving = here.stream()
                .filter(guest -> after.guests().get(guest).move() != null)
                .toList();
        List<String> staying =
                here.stream().filter(guest -> !moving.contains(guest)).toList();
        List<String> facts = new ArrayList<>();
        if (here.isEmpty()) {
            facts.add("No guest runs on node " + name + ".");
        }
        if (!moving.isEmpty()) {
            facts.add(
                    "Moves to another node: " + Cost.some(moving) + ". A guest stops for its move and loses no data.");
        }
        if (!staying.isEmpty()) {
            facts.add("Cannot move now, and stays on node " + name + ": " + Cost.some(staying) + ".");
        }
        facts.add("Node " + name + " takes no guests until a person ends the maintenance, also after a reboot.");
        return Question.of("Begin maintenance of node " + name + "?", facts, "Begin maintenance");
    }

    Question endMaintenance() {
        ClusterState after =
                DryRun.of(state, new OperatorCommand.EndMaintenance(name)).after();
        List<String> returning = after.guests().values().stream()
                .filter(guest ->
                        guest.move() != null && name.equals(guest.move().to()))
                .map(GuestState::name)
                .toList();
        return Question.of(
                "End the maintenance of node " + name + "?",
                List.of(
                        "Node " + name + " takes guests again" + (node.isLive() ? "." : " when it is back."),
                        returning.isEmpty()
                                ? "No guest moves now."
                                : "Moves back to it, and stops for that move: " + Cost.some(returning) + "."),
                "End maintenance");
    }

    Question confirmOff() {
        DryRun run = DryRun.of(state, new OperatorCommand.ConfirmOff(name));
        Optional<Duration> silent = overview.beats().age(name);
        List<String> facts = new ArrayList<>();
        facts.add(silent.map(age -> "The last heartbeat of node " + name + " was " + Span.of(age) + " ago.")
                .orElse("The last heartbeat of node " + name + " is older than those that the console has read."));
        facts.add(proof(silent));
        List<String> affected = state.guests().values().stream()
                .filter(guest -> guest.mayRunOn(name)
                        || Recovery.promotion(run, guest.name()).isPresent())
                .map(GuestState::name)
                .toList();
        facts.add("If you confirm, the node counts as fenced at once."
                + (affected.isEmpty() ? " No guest starts because of it." : ""));
        affected.stream()
                .limit(GUESTS_NAMED)
                .forEach(guest -> facts.add(Recovery.of(run, guest).orElse(guest + " counts as stopped.")));
        if (affected.size() > GUESTS_NAMED) {
            facts.add((affected.size() - GUESTS_NAMED) + " more guests are affected.");
        }
        return new Question(
                "Is node " + name + " powered off?",
                facts,
                "Confirm only if you have seen that the host has no power. If it is still on, its guests may run "
                        + "twice, and both copies write data.",
                List.of(),
                "Node " + name + " is off");
    }

    /** When the heartbeats of the other voters fence the node without a person. */
    private String proof(Optional<Duration> silent) {
        if (node.liveness() == Liveness.STOPPED
                && state.frozen() == null
                && guestsHere().isEmpty()) {
            return "It was stopped in an orderly way, so the log does not fence it.";
        }
        if (node.isDisarmed()) {
            return "It is disarmed: its guests may run on, and its silence proves nothing.";
        }
        long witnesses = state.settings().voters().stream()
                .filter(voter -> state.node(voter).isLive())
                .count();
        if (witnesses < Majority.WITNESSES) {
            return "The log cannot prove that it is off: that takes " + Majority.WITNESSES + " other live voters.";
        }
        Optional<OnPromises> kept = OnPromises.of(state, node).filter(OnPromises::isKept);
        if (kept.isPresent()) {
            return "It is not off, and its guests run on promises; "
                    + kept.get().remedy() + ".";
        }
        Duration limit = node.silence().plus(state.settings().timing().margin());
        // Its guard may have outlived its heartbeats.
        Duration promised = Objects.requireNonNullElse(OnPromises.lasted(state, node), Duration.ZERO);
        return silent.map(age -> age.minus(promised))
                .filter(age -> age.compareTo(limit) < 0)
                .map(age -> "You can wait: the log proves by itself that it is off in about "
                        + Span.of(limit.minus(age)) + ".")
                .orElse("You can wait: the log proves by itself that it is off once " + Majority.WITNESSES
                        + " other voters have seen it silent for " + Span.of(limit) + ".");
    }

    private List<String> guestsHere() {
        return state.guests().values().stream()
                .filter(guest -> guest.mayRunOn(name))
                .map(GuestState::name)
                .toList();
    }
}
