package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.core.decide.placement.SeenRule;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.PlainText;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Screen;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.Occurrence;
import dev.holdfast.view.read.StateReader;
import dev.holdfast.view.read.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** Has the data of a guest deleted, and follows that until every node that is there has answered. */
final class DataDeletion {

    private static final Duration LOOK = Duration.ofMillis(250);

    private final String guest;
    private final ClusterAccess access;
    private final StateReader reader;
    private final Set<String> deleted = new TreeSet<>();
    private final Map<String, String> failures = new TreeMap<>();
    private ClusterState state;
    private String storageName;
    private long newest;

    DataDeletion(String guest, ClusterAccess access) {
        this.guest = guest;
        this.access = access;
        this.reader = new StateReader(access);
    }

    /** Returns the exit code. */
    int run(boolean confirmed, Change change, Screen screen) {
        state = reader.read()
                .orElseThrow(() -> Failure.noAnswer("the cluster has made no decision yet. Try again in a moment"))
                .state();
        GuestState known = state.guests().get(guest);
        storageName = state.storage().names().storageName(guest);
        if (!confirmed) {
            Confirmation.require(
                    (known == null
                                    ? "This deletes what a removed guest " + guest + " has left"
                                    : "This stops and removes " + guest + ", and deletes its data")
                            + " on every node: volumes, replicas and branches. It cannot be undone. Backups stay.",
                    guest);
        }
        Operator operator = change.operator(access);
        OperatorCommand.Request request = new OperatorCommand.DeleteGuestData(guest);
        try (Timeline events = Timeline.fromNow(access)) {
            Operator.Answer answer = operator.ask(
                    UUID.randomUUID().toString(), request, SeenRule.of(state, request, _ -> Optional.empty()));
            if (!answer.accepted()) {
                return Change.show(screen, answer);
            }
            if (known != null) {
                operator.withdraw(guest);
            }
            Duration patience = change.timeout()
                    .plus(known == null ? Duration.ZERO : known.spec().stopGrace());
            Waiting.until(() -> isOver(answer, events), patience, LOOK);
            return show(answer, screen);
        }
    }

    /** The state and the events are two topics: each may be read a moment before the other. */
    private boolean isOver(Operator.Answer accepted, Timeline events) {
        state = reader.read().orElseThrow().state();
        for (Occurrence each : events.readToEnd()) {
            if (each instanceof Occurrence.Decided decided) {
                newest = Math.max(newest, decided.decision().sequence());
            }
            if (each instanceof Occurrence.Decided decided
                    && decided.decision().event() instanceof StorageEvent.DeletionAnswered answer
                    && answer.storedAs().equals(storageName)) {
                failures.compute(answer.node(), (_, _) -> answer.failure());
                if (answer.failure() == null && answer.found()) {
                    deleted.add(answer.node());
                }
            }
        }
        return state.answered().contains(accepted.id())
                && newest >= state.decisions()
                && pending().stream()
                        .allMatch(node ->
                                failures.containsKey(node) || !state.node(node).isLive());
    }

    private List<String> pending() {
        return state.storage().deleting(storageName);
    }

    private int show(Operator.Answer answer, Screen screen) {
        List<String> lines = new ArrayList<>();
        if (!deleted.isEmpty()) {
            lines.add("The data of " + guest + " is deleted on " + String.join(", ", deleted) + ". Its backups stay.");
        } else if (pending().isEmpty()) {
            lines.add("No node had data of " + guest + ".");
        }
        pending().forEach(node -> lines.add(PlainText.line(whyPending(node))));
        screen.result(
                String.join("\n", lines),
                Fields.of("id", answer.id())
                        .and("target", answer.target())
                        .and("accepted", true)
                        .and("answer", answer.text())
                        .and("deletedOn", List.copyOf(deleted))
                        .and("pendingOn", pending()));
        return pending().stream().anyMatch(failures::containsKey) ? ExitCode.FAILED : ExitCode.OK;
    }

    private String whyPending(String node) {
        if (failures.containsKey(node)) {
            return "Node " + node + " cannot delete it, and keeps trying: " + failures.get(node);
        }
        return state.node(node).isLive()
                ? "Node " + node + " has not deleted it yet. See './holdfast events --guest " + guest + "'."
                : "Node " + node + " is off. It deletes its part when it returns.";
    }
}
