package dev.holdfast.simulator.mutation;

import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.ColdStart;
import dev.holdfast.core.state.LogTimer;
import java.util.function.Function;

/** The decision maker, each time with a mistake in what it waits for after a cold start. */
final class ColdStartMutations {

    private ColdStartMutations() {}

    static Parts unnoticed() {
        return seeing(state -> null);
    }

    /** The wait begins anew with every record. */
    static Parts endless() {
        return seeing(state -> new ColdStart(
                state.coldStart().noticed(), state.coldStart().returned(), LogTimer.startingAfter(state.nextOffset())));
    }

    private static Parts seeing(Function<ClusterState, ColdStart> seen) {
        return new Parts() {
            @Override
            public DecisionMaker.Outcome decide(ClusterState state, Input input) {
                return super.decide(state.coldStart() == null ? state : with(state, seen.apply(state)), input);
            }
        };
    }

    private static ClusterState with(ClusterState state, ColdStart cold) {
        return new ClusterState(
                state.settings(), state.nextOffset(), state.suspended(), state.frozen(), cold, state.epochs(), state.decisions(),
                state.answered(), state.nodes(), state.guests());
    }
}
