package dev.holdfast.simulator.mutation;

import static dev.holdfast.simulator.mutation.DecisionMutations.with;

import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.event.Decision;
import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.sorted.Sorted;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The decision maker, each time made to believe that something is over which nobody has proven (rule R8). */
final class BeliefMutations {

    private BeliefMutations() {}

    /** A start that was not answered before its node fell silent for some rounds counts as failed. */
    static Parts startTimeout() {
        return believing((state, guest) -> guest.phase() instanceof GuestPhase.Starting(Runner runner)
                        && state.node(runner.node()).liveness() == Liveness.SUSPECT
                ? new GuestReport.StartFailed(
                        guest.name(), runner.epoch(), runner.node(), runner.incarnation(), Duration.ZERO, true, false, "timeout")
                : null);
    }

    /** A move takes its source for stopped as soon as that is told to stop. */
    static Parts sourceDischarged() {
        return believing((state, guest) -> guest.move() != null
                        && guest.phase() instanceof GuestPhase.Stopping(Runner runner, boolean failing)
                ? new GuestReport.GuestStopped(
                        guest.name(), runner.epoch(), runner.node(), runner.incarnation(), Duration.ZERO, true, "told")
                : null);
    }

    /** Whoever says that a node has no power is believed as if a person had looked, even if the node beats. */
    static Parts unaskedReportBelieved() {
        return new Parts() {
            @Override
            public DecisionMaker.Outcome decide(ClusterState state, Input input) {
                if (!(input.body() instanceof FenceReport report) || !state.node(report.node()).isLive()) {
                    return super.decide(state, input);
                }
                NodeState silent = state.node(report.node()).with(Liveness.SUSPECT);
                OperatorCommand word = new OperatorCommand(
                        input.at().toString(), report.by(), report.detail(), Instant.EPOCH,
                        new OperatorCommand.ConfirmOff(report.node()));
                return super.decide(
                        with(state, state.nextOffset(), Sorted.with(state.nodes(), silent.name(), silent)),
                        with(input, word));
            }
        };
    }

    /** What is believed of a guest without its node's word; null for nothing. */
    private interface Belief {

        GuestReport of(ClusterState state, GuestState guest);
    }

    private static Parts believing(Belief belief) {
        return new Parts() {
            @Override
            public DecisionMaker.Outcome decide(ClusterState state, Input input) {
                DecisionMaker.Outcome outcome = super.decide(state, input);
                List<Decision> decisions = new ArrayList<>(outcome.decisions());
                ClusterState now = outcome.state();
                for (GuestState guest : outcome.state().guests().values()) {
                    GuestReport believed = belief.of(now, guest);
                    if (believed != null) {
                        DecisionMaker.Outcome next =
                                super.decide(now, new Input(input.at(), false, guest.name(), believed));
                        decisions.addAll(next.decisions());
                        now = next.state();
                    }
                }
                return new DecisionMaker.Outcome(now, decisions);
            }
        };
    }
}
