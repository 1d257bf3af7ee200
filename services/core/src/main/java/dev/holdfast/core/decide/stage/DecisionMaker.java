package dev.holdfast.core.decide.stage;

import dev.holdfast.core.decide.Stage;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.fencing.Fencing;
import dev.holdfast.core.decide.membership.Quorum;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.state.ClusterState;
import java.util.List;

/**
 * Every decision of Holdfast: {@code decide(state, input)}. Live it runs as one named processor per stage; replay
 * and simulation run it as a whole. The order of the stages is part of the protocol: what a beat proves about the
 * living is known before what it proves about the dead, and both before anything is placed.
 */
public final class DecisionMaker {

    public static final List<Stage> STAGES = List.of(new Liveness(), new Quorum(), new Fencing(), new Placement());

    /** What one input came to. */
    public record Outcome(ClusterState state, List<Decision> decisions) {}

    private DecisionMaker() {}

    /**
     * Folds one input.
     *
     * @throws IllegalStateException if an event cannot be applied: fatal, the caller must stop
     */
    public static Outcome decide(ClusterState state, Input input) {
        return decide(state, input, List.of());
    }

    /**
     * Folds one input of a journal again. The sentences are the recorded ones wherever their codes and values are the same.
     *
     * @param recorded what the journal says was decided on it, in order
     */
    public static Outcome decide(ClusterState state, Input input, List<Decision> recorded) {
        Turn turn = new Turn(state, input, recorded);
        STAGES.forEach(stage -> stage.run(turn));
        return new Outcome(turn.state(), turn.decisions());
    }
}
