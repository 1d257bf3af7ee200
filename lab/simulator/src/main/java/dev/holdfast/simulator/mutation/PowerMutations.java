package dev.holdfast.simulator.mutation;

import dev.holdfast.core.builder.RecordBuilder;
import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.event.FenceEvent.FenceNode;
import dev.holdfast.core.fence.CutOrder;
import dev.holdfast.core.fence.CutPurpose;
import dev.holdfast.core.fence.LevelProof;
import dev.holdfast.core.fence.LevelState;
import dev.holdfast.core.fence.PowerCut;
import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.sorted.Sorted;
import dev.holdfast.core.state.Base;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Frozen;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The decision maker, each time made to overlook one rule of power fencing (F1, F2, F4, F5, F10, F11). */
final class PowerMutations {

    private PowerMutations() {}

    /** Stands in for the decision maker. */
    private interface Deciding {

        DecisionMaker.Outcome decide(ClusterState state, Input input);
    }

    private static Parts deciding(Deciding deciding) {
        return new Parts() {
            @Override
            public DecisionMaker.Outcome decide(ClusterState state, Input input) {
                return deciding.decide(state, input);
            }
        };
    }

    /** It believes something else of each node, before every input. */
    private static Parts believing(BiFunction<ClusterState, NodeState, NodeState> belief) {
        return deciding((state, input) -> DecisionMaker.decide(each(state, node -> belief.apply(state, node)), input));
    }

    private static ClusterState each(ClusterState state, UnaryOperator<NodeState> change) {
        Map<String, NodeState> nodes = new HashMap<>(state.nodes());
        nodes.replaceAll((name, node) -> node.fencing() == null ? node : change.apply(node));
        return state.with(state.settings(), nodes);
    }

    static Parts silenceWaitsForAgent() {
        return believing((state, node) -> {
            boolean hasAgent = !node.fencing()
                    .usable(state.settings().fencing().levelsOf(node.name()))
                    .isEmpty();
            return hasAgent && node.liveness() == Liveness.SUSPECT ? node.withSilence(Duration.ofDays(1)) : node;
        });
    }

    /** Every heartbeat of a witness is a round, also one that was written into a stall. */
    static Parts cutOnStall() {
        return deciding((state, input) -> DecisionMaker.decide(
                input.body() instanceof Heartbeat beat ? each(state, node -> withoutAcknowledged(node, beat)) : state,
                input));
    }

    private static NodeState withoutAcknowledged(NodeState node, Heartbeat witness) {
        Base base = node.bases().get(witness.node());
        if (base == null || witness.ackedOffset() > Math.max(base.acked(), node.lastOffset())) {
            return node;
        }
        Base counted = new Base(base.witness(), base.since(), base.offset(), base.rounds() + 1, base.acked());
        return RecordBuilder.from(node)
                .set(NodeState::bases, Sorted.with(node.bases(), witness.node(), counted))
                .build();
    }

    static Parts cutWhileFrozen() {
        return deciding((state, input) -> {
            DecisionMaker.Outcome thawed =
                    state.frozen() == null ? null : DecisionMaker.decide(with(state, null), input);
            boolean cuts = thawed != null
                    && thawed.decisions().stream().anyMatch(decision -> decision.event() instanceof FenceNode);
            return cuts
                    ? new DecisionMaker.Outcome(with(thawed.state(), state.frozen()), thawed.decisions())
                    : DecisionMaker.decide(state, input);
        });
    }

    private static ClusterState with(ClusterState state, Frozen frozen) {
        return state.withFrozen(frozen);
    }

    static Parts orderNotCompared() {
        return deciding((state, input) -> {
            if (input.body() instanceof FenceReport report
                    && state.node(report.node()).fencingOrNone().cut() instanceof CutOrder open) {
                FenceReport answer = new FenceReport(
                        report.node(),
                        report.incarnation(),
                        report.confirmedOff(),
                        open.by(),
                        report.detail(),
                        open.number(),
                        report.level(),
                        report.took());
                return DecisionMaker.decide(state, DecisionMutations.with(input, answer));
            }
            return DecisionMaker.decide(state, input);
        });
    }

    /** The answer to an order that a heartbeat has closed is believed, as if a person had looked. */
    static Parts beatLeavesOrderOpen() {
        return deciding((state, input) -> {
            if (input.body() instanceof FenceReport report && report.confirmedOff()) {
                NodeState node = state.node(report.node());
                PowerCut off = node.fencingOrNone().off();
                if (node.isLive()
                        && off != null
                        && off.purpose() == CutPurpose.FAILURE
                        && node.fencingOrNone().cut() == null) {
                    return BeliefMutations.unaskedReportBelieved().decide(state, input);
                }
            }
            return DecisionMaker.decide(state, input);
        });
    }

    /** The levels of a suspect node count as tested. */
    static Parts untestedLevel() {
        return trusting(level -> true);
    }

    /** So do levels that no test has failed, as those whose settings have changed since theirs. */
    static Parts trustKept() {
        return trusting(level -> level.triedAt() == null && !level.needsTest());
    }

    private static Parts trusting(Predicate<LevelState> trusted) {
        return believing((state, node) -> {
            if (node.liveness() != Liveness.SUSPECT || node.fencing().test() != null) {
                return node;
            }
            Map<String, LevelState> levels = new HashMap<>(node.fencing().levels());
            levels.replaceAll((name, level) -> !level.isTested() && trusted.test(level)
                    ? level.withProof(LevelProof.TEST, "believed", false)
                    : level);
            return node.withFencing(node.fencing().withLevels(levels));
        });
    }

    static Parts onBesideOff() {
        return believing((state, node) -> {
            PowerCut off = node.fencing().off();
            return off == null
                    ? node
                    : node.withFencing(node.fencing()
                            .withOff(new PowerCut(
                                    off.purpose(),
                                    off.levels(),
                                    off.orders(),
                                    Duration.ZERO,
                                    off.proof(),
                                    off.provenBy(),
                                    off.provenAtOffset(),
                                    off.fencedAt(),
                                    off.wanted(),
                                    off.ons(),
                                    off.leftOff())));
        });
    }
}
