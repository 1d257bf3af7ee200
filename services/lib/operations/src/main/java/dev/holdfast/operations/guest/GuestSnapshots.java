package dev.holdfast.operations.guest;

import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.volume.NamedSnapshot;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.KnownGuest;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.StateReader;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.function.Supplier;

/** The snapshots that people take of a guest. */
public record GuestSnapshots(OperationContext context, String guest) {

    private static final Duration LOOK = Duration.ofMillis(250);

    /** A first snapshot reads all of a large disk. */
    private static final Duration TAKEN_WITHIN = Duration.ofHours(6);

    private static final Duration SAY_EVERY = Duration.ofSeconds(30);

    /** Returns when it is taken, and says which nodes have it. */
    public Operator.Answer take(String name, boolean beforeUpdate) {
        Operator.Answer answer = context.operator().ask(new OperatorCommand.TakeSnapshot(guest, name, beforeUpdate));
        if (!answer.accepted()) {
            return answer;
        }
        context.say(answer.text());
        StateReader states = new StateReader(context.access());
        Supplier<NamedSnapshot> named = () -> KnownGuest.named(states.state().guests(), guest)
                .snapshot(name)
                .orElseThrow(() -> notTaken(name, states.state()));
        Waiting.until(() -> states.state().answered().contains(answer.id()), context.patience(), LOOK);
        Duration waited = Duration.ZERO;
        while (!Waiting.until(() -> named.get().isTaken(), SAY_EVERY, LOOK)) {
            waited = waited.plus(SAY_EVERY);
            if (waited.compareTo(TAKEN_WITHIN) >= 0) {
                throw Failure.noAnswer(
                        "snapshot " + name + " is still being taken. See './holdfast guest snapshots " + guest + "'");
            }
            context.say("still taking it after " + DurationText.of(waited));
        }
        boolean runs = !states.state().guests().get(guest).runners().isEmpty();
        Waiting.until(
                () -> runs || states.state().isAlone()
                        ? lacking(states.state(), named.get()).isEmpty()
                        : named.get().nodes().size() > 1,
                context.patience(),
                LOOK);
        List<String> lacking = lacking(states.state(), named.get());
        return answer.withText("snapshot %s of %s is on %s%s"
                .formatted(
                        name,
                        guest,
                        String.join(", ", named.get().nodes()),
                        lacking.isEmpty() ? "" : ", and not yet on " + String.join(", ", lacking)));
    }

    private Failure notTaken(String name, ClusterState state) {
        String problem = KnownGuest.named(state.guests(), guest).replication().problem();
        return Failure.failed("snapshot " + name + " was not taken"
                + (problem != null && problem.startsWith(ReplicaReport.SnapshotTaken.NOT_COPIED)
                        ? ", because it would be incomplete: " + problem
                        : ". For the reason, run './holdfast events'"));
    }

    private List<String> lacking(ClusterState state, NamedSnapshot named) {
        return state.settings().nodes().stream()
                .filter(KnownGuest.named(state.guests(), guest)::isTarget)
                .filter(node -> state.node(node).isLive() && !named.nodes().contains(node))
                .toList();
    }

    /** Takes a snapshot that is offered for a rollback, and only then begins the maintenance. */
    public Operator.Answer beforeMaintenance(Duration duration) {
        String name = "maintenance-" + LocalDateTime.now().format(DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss"));
        context.say(take(name, true).orFailed().text());
        Operator.Answer answer = context.operator().ask(new OperatorCommand.BeginGuestMaintenance(guest, duration));
        return answer.withText(answer.text() + ". Delete the snapshot later with './holdfast guest snapshot " + guest
                + " " + name + " --delete'");
    }
}
