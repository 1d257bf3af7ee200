package dev.holdfast.operations.guest;

import dev.holdfast.core.decide.order.Dependents;
import dev.holdfast.core.decide.replica.SeenRule;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.request.RequestRefused;
import dev.holdfast.view.read.Occurrence;
import dev.holdfast.view.read.StateReader;
import dev.holdfast.view.read.Timeline;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;

/** Has the data of a guest deleted, and follows that until every node that is there has answered. */
public final class DataDeletion {

    /**
     * How far the deletion has come.
     *
     * @param pendingOn the nodes that still have data, each with the reason
     * @param failed whether one of them has tried and cannot delete it
     */
    public record Result(
            Operator.Answer answer, List<String> deletedOn, SequencedMap<String, String> pendingOn, boolean failed) {}

    private static final Duration LOOK = Duration.ofMillis(250);

    private final String guest;
    private final OperationContext context;
    private final StateReader reader;
    private final Set<String> deleted = new TreeSet<>();
    private final Map<String, String> failures = new TreeMap<>();
    private ClusterState state;
    private String storageName;
    private long newest;

    public DataDeletion(OperationContext context, String guest) {
        this.guest = guest;
        this.context = context;
        this.reader = new StateReader(context.access());
    }

    /**
     * Removes the guest too, if it is still there.
     *
     * @param confirm gets the consequence, and throws unless the person means it
     * @throws RequestRefused if the cluster refuses it
     */
    public Result run(Consumer<String> confirm) {
        state = reader.state();
        GuestState known = state.guests().get(guest);
        storageName = state.storage().names().storageName(guest);
        String what = known == null
                ? "This deletes what a removed guest " + guest + " has left"
                : "This stops and removes " + guest + ", and deletes its data";
        Set<String> dependents = Dependents.of(state, guest);
        confirm.accept(what + " on every node: volumes, replicas and branches. It cannot be undone. Backups stay."
                + (dependents.isEmpty()
                        ? ""
                        : " These guests require it, and stay down without it: " + String.join(", ", dependents)
                                + "."));
        OperatorCommand.Request request = new OperatorCommand.DeleteGuestData(guest);
        try (Timeline events = Timeline.fromNow(context.access())) {
            Operator.Answer answer = context.operator()
                    .ask(UUID.randomUUID().toString(), request, SeenRule.of(state, request, _ -> Optional.empty()))
                    .orRefused();
            dependents.forEach(
                    other -> context.say("warning: " + other + " requires " + guest + ", and stays down without it"));
            if (known != null) {
                context.operator().withdraw(guest);
            }
            Duration stop = known == null ? Duration.ZERO : known.spec().stopGrace();
            Waiting.until(() -> isOver(answer, events), context.patience().plus(stop), LOOK);
            SequencedMap<String, String> pendingOn = new LinkedHashMap<>();
            pending().forEach(node -> pendingOn.put(node, whyPending(node)));
            return new Result(
                    answer, List.copyOf(deleted), pendingOn, pending().stream().anyMatch(failures::containsKey));
        }
    }

    /** The state and the events are two topics: each may be read a moment before the other. */
    private boolean isOver(Operator.Answer accepted, Timeline events) {
        state = reader.state();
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

    private String whyPending(String node) {
        if (failures.containsKey(node)) {
            return "Node " + node + " cannot delete it, and keeps trying: " + failures.get(node);
        }
        return state.node(node).isLive()
                ? "Node " + node + " has not deleted it yet. See './holdfast events --guest " + guest + "'."
                : "Node " + node + " is off. It deletes its part when it returns.";
    }
}
