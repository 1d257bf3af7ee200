package dev.holdfast.console.act;

import dev.holdfast.core.decide.mirror.LiveMoves;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.reason.PlainReason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Replication;
import dev.holdfast.view.cost.DryRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The questions before acts on a guest. Each expects that {@link AvailableActions} offers its act. */
final class GuestQuestions {

    private final ClusterState state;
    private final GuestState guest;
    private final String name;

    GuestQuestions(ClusterState state, String name) {
        this.state = state;
        this.guest = state.guests().get(name);
        this.name = name;
    }

    Question start() {
        List<String> facts = new ArrayList<>();
        Recovery.of(DryRun.of(state, new OperatorCommand.RequestStart(name)), name)
                .ifPresent(facts::add);
        facts.add("The cluster keeps " + name + " running from now on.");
        return Question.of("Start " + name + "?", facts, "Start " + name);
    }

    Question stop() {
        List<String> nodes =
                guest.runners().stream().map(Runner::node).distinct().toList();
        return Question.of(
                "Stop " + name + "?",
                List.of(
                        nodes.isEmpty()
                                ? name + " does not run now. The cluster no longer tries to start it."
                                : name + " stops on node " + String.join(", ", nodes) + ". Its users lose the service.",
                        "It stays stopped until a person starts it. Its data is kept."),
                "Stop " + name);
    }

    Question switchOver() {
        String from = ((GuestPhase.Running) guest.phase()).runner().node();
        List<Question.Choice> choices = new ArrayList<>();
        List<String> refusals = new ArrayList<>();
        for (String node : state.settings().nodesForGuests().stream()
                .filter(other -> !other.equals(from))
                .toList()) {
            var answer =
                    DryRun.of(state, new OperatorCommand.Switchover(name, node)).answer();
            if (answer.accepted()) {
                choices.add(
                        LiveMoves.isExpected(state, guest, node)
                                ? new Question.Choice(node + Form.LIVE, "To node " + node + ", live")
                                : new Question.Choice(node, "To node " + node));
            } else {
                refusals.add("Not to node " + node + ": " + answer.answer() + ".");
            }
        }
        if (choices.isEmpty()) {
            return Question.impossible("No node can take " + name + " now", refusals);
        }
        long live = choices.stream()
                .filter(choice -> choice.value().endsWith(Form.LIVE))
                .count();
        List<String> facts = new ArrayList<>();
        if (live > 0) {
            facts.add("In a live move, " + name + " keeps running. If that fails, it stays on node " + from + ".");
        }
        if (live < choices.size()) {
            facts.add((live > 0 ? "Otherwise " : "") + name + " stops on node " + from
                    + ", its last changes are copied, and it starts on the node that you choose.");
            facts.add("It does not answer meanwhile. No data is lost.");
        }
        facts.addAll(refusals);
        return new Question(
                "Switch " + name + " over to another node?", facts, "", choices, "Switch " + name + " over");
    }

    Question clear() {
        List<String> facts = new ArrayList<>();
        facts.add(name + " is in error: " + ((GuestPhase.Errored) guest.phase()).reason() + ".");
        Recovery.of(DryRun.of(state, new OperatorCommand.ClearGuest(name)), name)
                .ifPresent(facts::add);
        facts.add("Fix the cause first, or the error comes back.");
        return Question.of("Clear the error of " + name + "?", facts, "Clear the error");
    }

    Question resume() {
        Replication.Hold hold = guest.replication().hold();
        return Question.of(
                "Resume the replication of " + name + "?",
                List.of(
                        hold.who() + " paused it" + (hold.why().isBlank() ? "" : ": " + hold.why()) + ".",
                        name + " is copied to other nodes again while it runs."),
                "Resume replication");
    }

    Question acceptLoss() {
        DryRun run = DryRun.of(state, new OperatorCommand.AcceptLoss(name));
        List<String> facts = new ArrayList<>();
        facts.add(name + " waits: " + PlainReason.of(guest.waiting().reason()) + ".");
        Recovery.of(run, name).ifPresent(result -> facts.add("If you accept, " + result));
        Optional<String> source = Recovery.source(run, name);
        if (source.isEmpty()) {
            // An accepted loss stays in force, and would be that of a snapshot which nobody was shown.
            return Question.impossible("Accepting a loss would not start " + name + " now", facts);
        }
        return new Question(
                "Start " + name + " without its newest data?",
                facts,
                "This cannot be undone. " + name + " goes on from " + source.get()
                        + ", and newer data is never merged into it. To lose nothing, bring back the node that has that data.",
                List.of(),
                "Accept the loss and start " + name);
    }
}
