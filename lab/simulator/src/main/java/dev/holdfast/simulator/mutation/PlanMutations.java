package dev.holdfast.simulator.mutation;

import dev.holdfast.core.builder.RecordBuilder;
import dev.holdfast.core.decide.stage.DecisionMaker;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.message.GuestSpecChange;
import dev.holdfast.core.message.Input;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.plan.Balancing;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Plans;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/** Order, rules and planned work, each broken in one way: the decision maker overlooks a part of the state. */
final class PlanMutations {

    private PlanMutations() {}

    /** It decides by the state as {@code blind} makes it. {@code restore} gets the states before and after, and puts that part back. */
    static Parts overlooking(UnaryOperator<ClusterState> blind, BinaryOperator<ClusterState> restore) {
        return new Parts() {
            @Override
            public DecisionMaker.Outcome decide(ClusterState state, Input input) {
                if (state.settings() == null
                        || input.body() instanceof GuestSpecChange
                        || input.body() instanceof OperatorCommand) {
                    return super.decide(state, input);
                }
                DecisionMaker.Outcome outcome = super.decide(blind.apply(state), input);
                return new DecisionMaker.Outcome(restore.apply(state, outcome.state()), outcome.decisions());
            }
        };
    }

    static Parts withSpecs(BiFunction<ClusterState, GuestSpec, GuestSpec> blind) {
        return overlooking(
                state -> respecified(state, spec -> blind.apply(state, spec)),
                (before, after) -> respecified(
                        after, spec -> before.guests().get(spec.name()).spec()));
    }

    private static ClusterState respecified(ClusterState state, UnaryOperator<GuestSpec> change) {
        ClusterState next = state;
        for (GuestState guest : state.guests().values()) {
            next = next.withGuest(RecordBuilder.from(guest)
                    .set(GuestState::spec, change.apply(guest.spec()))
                    .build());
        }
        return next;
    }

    static Parts orderIgnored() {
        return withSpecs((_, spec) -> spec.with(GuestSpec::after, List.of()));
    }

    static Parts apartIgnored() {
        return withSpecs((_, spec) -> spec.with(GuestSpec::nodes, spec.nodes().with(NodeRules::apart, List.of())));
    }

    static Parts togetherIgnored() {
        return withSpecs((_, spec) -> spec.with(GuestSpec::nodes, spec.nodes().with(NodeRules::together, List.of())));
    }

    static Parts stopIgnored() {
        return overlooking(
                state -> state.withPlans(state.plans().with(Plans::stop, null)),
                (before, after) -> after.withPlans(
                        after.plans().with(Plans::stop, before.plans().stop())));
    }

    static Parts restless() {
        return overlooking(
                state -> state.plans().balancing() instanceof Balancing(var policy, var since, var _)
                        ? state.withPlans(state.plans().with(Plans::balancing, new Balancing(policy, since, List.of())))
                        : state,
                (before, after) -> after.plans().balancing() instanceof Balancing(var policy, var since, var moves)
                                && moves.isEmpty()
                        ? after.withPlans(after.plans()
                                .with(
                                        Plans::balancing,
                                        new Balancing(
                                                policy,
                                                since,
                                                before.plans().balancing().moves())))
                        : after);
    }

    /** Rule D1, or with {@code afterOrder} D3: the long lease counts as over without a heartbeat that says so. */
    static Parts leaseForgotten(boolean afterOrder) {
        return overlooking(
                state -> afterOrder && state.settings().disarmed()
                        ? state
                        : withNodes(
                                state,
                                node -> node.isDisarmed()
                                        ? node.withSilence(
                                                state.settings().timing().leaseAndWd())
                                        : node),
                (_, after) -> after);
    }

    /** Rule D2. */
    static Parts gapHidesLease() {
        return overlooking(
                state -> state.withPlans(state.plans().with(Plans::disarming, null)),
                (before, after) -> after.withPlans(
                        after.plans().with(Plans::disarming, before.plans().disarming())));
    }

    /** Rule D4. */
    static Parts armedUnheard() {
        return overlooking(
                state -> withNodes(
                        state,
                        node -> node.isLive()
                                ? node
                                : versioned(node, state.settings().version())),
                (before, after) -> withNodes(
                        after,
                        node -> node.isLive()
                                ? node
                                : versioned(node, before.node(node.name()).settingsVersion())));
    }

    /** Rule D5. */
    static Parts lossUntilLastHeartbeat() {
        return overlooking(
                state -> state.guests().values().stream()
                        .filter(guest -> guest.lastWriter() != null
                                && state.node(guest.lastWriter().node()).isDisarmed())
                        .map(guest -> RecordBuilder.from(guest)
                                .set(
                                        GuestState::lastWriter,
                                        guest.lastWriter()
                                                .endedAt(state.node(guest.lastWriter()
                                                                .node())
                                                        .sentAt()))
                                .build())
                        .reduce(state, ClusterState::withGuest, (_, last) -> last),
                (_, after) -> after);
    }

    private static NodeState versioned(NodeState node, long version) {
        return RecordBuilder.from(node).set(NodeState::settingsVersion, version).build();
    }

    private static ClusterState withNodes(ClusterState state, UnaryOperator<NodeState> change) {
        return state.nodes().values().stream().map(change).reduce(state, ClusterState::withNode, (_, last) -> last);
    }
}
