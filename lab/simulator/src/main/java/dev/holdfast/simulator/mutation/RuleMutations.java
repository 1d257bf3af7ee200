package dev.holdfast.simulator.mutation;

import dev.holdfast.core.builder.RecordBuilder;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.plan.GuestPlan;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Mistakes that only guests with an order or rules meet, and only in some situations. */
final class RuleMutations {

    private static final Duration FOR_EVER = Duration.ofDays(1000);

    private RuleMutations() {}

    static Parts strangerForPartner() {
        return togetherIgnoredFor((state, guest) -> guest.move() == null
                && guest.phase() instanceof GuestPhase.Idle
                && state.nodes().values().stream()
                        .filter(NodeState::takesGuests)
                        .noneMatch(node -> state.guestsOn(node.name()).isEmpty()));
    }

    static Parts moveLeavesGroup() {
        return togetherIgnoredFor((_, guest) -> guest.move() != null);
    }

    private static Parts togetherIgnoredFor(BiPredicate<ClusterState, GuestState> which) {
        return PlanMutations.withSpecs((state, spec) -> {
            List<String> loose = state.guests().values().stream()
                    .filter(guest -> which.test(state, guest))
                    .map(GuestState::name)
                    .toList();
            List<String> kept = spec.nodes().together().stream()
                    .filter(name -> !loose.contains(name) && !loose.contains(spec.name()))
                    .toList();
            return spec.with(GuestSpec::nodes, spec.nodes().with(NodeRules::together, kept));
        });
    }

    /** No running guest is moved that has a rule of that kind. */
    static Parts neverCorrected(Function<NodeRules, List<String>> rule) {
        return PlanMutations.overlooking(
                state -> withGuests(state, guest -> has(state, guest, rule) ? resting(guest, FOR_EVER) : guest),
                (before, after) -> withGuests(
                        after,
                        guest -> FOR_EVER.equals(guest.plan().restsUntil())
                                ? resting(
                                        guest,
                                        before.guests().get(guest.name()).plan().restsUntil())
                                : guest));
    }

    private static GuestState resting(GuestState guest, Duration until) {
        return RecordBuilder.from(guest)
                .set(GuestState::plan, guest.plan().with(GuestPlan::restsUntil, until))
                .build();
    }

    static Parts afterLimitIgnored() {
        return PlanMutations.withSpecs((_, spec) -> spec.with(GuestSpec::afterLimit, Duration.ofDays(1)));
    }

    static Parts apartPins() {
        return PlanMutations.withSpecs((state, spec) -> {
            GuestState guest = state.guests().get(spec.name());
            return guest.lastWriter() != null && has(state, guest, NodeRules::apart)
                    ? spec.with(
                            GuestSpec::nodes,
                            spec.nodes()
                                    .with(
                                            NodeRules::allowed,
                                            List.of(guest.lastWriter().node())))
                    : spec;
        });
    }

    /** The promotion has raised the floor of its node, so the next attempt needs a new epoch. */
    static Parts failedPromotionForgotten() {
        return PlanMutations.overlooking(
                state -> withGuests(
                        state,
                        guest -> guest.handFailures() > 0
                                        && guest.phase() instanceof GuestPhase.Idle
                                        && guest.lastWriter() != null
                                        && guest.hasNewestVolumeOn(
                                                guest.lastWriter().node())
                                        && isNamedOrNames(state, guest)
                                ? RecordBuilder.from(guest)
                                        .set(
                                                GuestState::liveCopies,
                                                List.of(guest.lastWriter().node()))
                                        .build()
                                : guest),
                (_, after) -> after);
    }

    static Parts coldStartSkipped() {
        return PlanMutations.overlooking(
                state -> state.guests().values().stream().allMatch(guest -> isNamedOrNames(state, guest))
                        ? state.withColdStart(null)
                        : state,
                (_, after) -> after);
    }

    static Parts refuserForgotten() {
        return PlanMutations.overlooking(
                state -> withGuests(
                        state,
                        guest -> isNamedOrNames(state, guest)
                                        && !guest.supervised().passedOver().isEmpty()
                                ? RecordBuilder.from(guest)
                                        .set(
                                                GuestState::supervision,
                                                guest.supervised().started())
                                        .build()
                                : guest),
                (_, after) -> after);
    }

    private static boolean isNamedOrNames(ClusterState state, GuestState guest) {
        return !guest.spec().namedGuests().isEmpty()
                || !state.guestsNaming(guest.name()).isEmpty();
    }

    private static boolean has(ClusterState state, GuestState guest, Function<NodeRules, List<String>> rule) {
        return state.guests().values().stream()
                .anyMatch(other -> rule.apply(guest.spec().nodes()).contains(other.name())
                        || rule.apply(other.spec().nodes()).contains(guest.name()));
    }

    private static ClusterState withGuests(ClusterState state, UnaryOperator<GuestState> change) {
        return state.guests().values().stream().map(change).reduce(state, ClusterState::withGuest, (_, last) -> last);
    }
}
