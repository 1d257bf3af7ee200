package dev.holdfast.view.cost;

import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.event.ClusterEvent.CommandAnswered;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.Position;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.schemas.TopicCatalogue;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** What the decision maker would decide on a request now. Whoever asks it repeats no rule. */
public record DryRun(ClusterState after, List<Event> events) {

    public static DryRun of(ClusterState state, OperatorCommand.Request request) {
        OperatorCommand command = new OperatorCommand("dry run", "nobody", "", Instant.EPOCH, request);
        Position nowhere = new Position(TopicCatalogue.OPERATOR_COMMANDS.name(), 0);
        return of(DecisionMaker.decide(state, new Input(nowhere, false, request.target(), command)));
    }

    /** The same for a new or changed guest. */
    public static DryRun of(ClusterState state, GuestSpec spec) {
        GuestSpecChange change = new GuestSpecChange("dry run " + state.decisions(), "nobody", "", Instant.EPOCH, spec);
        Position nowhere = new Position(TopicCatalogue.GUEST_SPECS.name(), 0);
        return of(DecisionMaker.decide(state, new Input(nowhere, false, spec.name(), change)));
    }

    private static DryRun of(DecisionMaker.Outcome outcome) {
        return new DryRun(
                outcome.state(),
                outcome.decisions().stream().map(Decision::event).toList());
    }

    public CommandAnswered answer() {
        return events(CommandAnswered.class).findFirst().orElseThrow();
    }

    boolean isRefused() {
        return events(CommandAnswered.class).anyMatch(answer -> !answer.accepted());
    }

    public <E extends Event> Stream<E> events(Class<E> kind) {
        return events.stream().filter(kind::isInstance).map(kind::cast);
    }
}
