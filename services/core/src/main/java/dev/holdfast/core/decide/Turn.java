package dev.holdfast.core.decide;

import dev.holdfast.core.event.Cause;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.Evidence;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.fold.Fold;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.reason.StoredReason;
import dev.holdfast.core.state.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * One input on its way through the stages of the decision maker: the state so far and the decisions so far. Each
 * decision is applied at once, so that the next one already sees it.
 */
public final class Turn {

    private final Input input;
    private final List<Decision> recorded;
    private final List<Decision> decisions = new ArrayList<>();
    private ClusterState state;

    public Turn(ClusterState state, Input input) {
        this(state, input, List.of());
    }

    /**
     * A turn that is taken again. A decision with the code and values of the recorded one gets the recorded sentence, so
     * events and state come out as they were, however this release words it.
     *
     * @param recorded what the journal says was decided on the input, in order
     */
    public Turn(ClusterState state, Input input, List<Decision> recorded) {
        this.recorded = recorded;
        this.state = state;
        this.input = input;
    }

    public Input input() {
        return input;
    }

    public ClusterState state() {
        return state;
    }

    /** The decisions taken so far, in order. */
    public List<Decision> decisions() {
        return List.copyOf(decisions);
    }

    /** Changes soft state: what reading the input alone makes known. */
    public void observe(UnaryOperator<ClusterState> change) {
        state = change.apply(state);
    }

    /** Takes steps that must not stop the decision maker: if they fail, all of them are undone and that is decided. */
    public void attempt(Runnable steps, Rule rule, Function<RuntimeException, Event> failure) {
        ClusterState before = state;
        int decided = decisions.size();
        try {
            steps.run();
        } catch (RuntimeException e) {
            state = before;
            decisions.subList(decided, decisions.size()).clear();
            decide(rule, failure.apply(e));
        }
    }

    /** For an event without a sentence of the rules. */
    public void decide(Rule rule, Event event) {
        decide(rule, List.of(), event);
    }

    public void decide(Rule rule, List<Evidence> evidence, Event event) {
        add(rule, evidence, null, event);
    }

    /** @param event makes the event from the reason's sentence */
    public void decide(Rule rule, Reason reason, Function<String, Event> event) {
        decide(rule, List.of(), reason, event);
    }

    public void decide(Rule rule, List<Evidence> evidence, Reason reason, Function<String, Event> event) {
        StoredReason stored = storesCodes()
                ? recordedFor(reason).map(same -> same.cause().reason()).orElseGet(reason::stored)
                : null;
        add(rule, evidence, stored, event.apply(stored == null ? reason.originalText() : stored.text()));
    }

    /** The recorded event of the next decision, if that has this reason. An event with several sentences takes the others from it. */
    public <E extends Event> Optional<E> recordedEvent(Reason reason, Class<E> kind) {
        return recordedFor(reason).map(Decision::event).filter(kind::isInstance).map(kind::cast);
    }

    /** The sentence under the rules in force. */
    public String textOf(Reason reason) {
        return storesCodes() ? reason.text() : reason.originalText();
    }

    /** What the state keeps of a reason for {@link #isSame}; null before rules 4. */
    public String keyOf(Reason reason) {
        return storesCodes() ? reason.key() : null;
    }

    /** Whether it is the reason that the state holds with that sentence and that {@link #keyOf key}. */
    public boolean isSame(Reason reason, String storedText, String storedKey) {
        return storesCodes() ? reason.key().equals(storedKey) : reason.originalText().equals(storedText);
    }

    private boolean storesCodes() {
        return state.hasRules(RulesVersion.V4);
    }

    private Optional<Decision> recordedFor(Reason reason) {
        return decisions.size() < recorded.size()
                ? Optional.of(recorded.get(decisions.size()))
                        .filter(next -> reason.stored().meansSameAs(next.cause().reason()))
                : Optional.empty();
    }

    private void add(Rule rule, List<Evidence> evidence, StoredReason reason, Event decided) {
        Event event = StorageNames.withVolume(state, decided);
        state = Fold.apply(state.withDecision(), event);
        decisions.add(new Decision(
                state.decisions(), new Cause(rule, input.at(), state.logOffset(), evidence, reason), event));
    }
}
