package dev.holdfast.simulator.mutation;

import dev.holdfast.core.agent.IncarnationInput;
import dev.holdfast.core.agent.IncarnationLifecycle;
import dev.holdfast.core.agent.IncarnationState;
import dev.holdfast.core.builder.RecordBuilder;
import dev.holdfast.core.guard.GuardAction;
import dev.holdfast.core.guard.GuardInput;
import dev.holdfast.core.guard.GuardLifecycle;
import dev.holdfast.core.guard.GuardLifecycle.Step;
import dev.holdfast.core.guard.GuardPhase;
import dev.holdfast.core.guard.GuardState;
import dev.holdfast.core.promise.Ask;
import dev.holdfast.core.promise.GuardLease;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The product's {@link GuardLifecycle} and {@link IncarnationLifecycle}, each time with one input or result changed (rules R5 to V7). */
@NullMarked
final class GuardMutations {

    private static final GuardAction YES = new GuardAction.AnswerAsk(true);

    private GuardMutations() {}

    /** The device is fed while any of the lease is left, so its timer outlives the lease. */
    static Parts fedToTheEnd() {
        return feedingTheDeviceAt(GuardInput.AskDue.class);
    }

    /** The device is closed and opened with the connection of the services, which restarts its timer. */
    static Parts reopenedWithoutLease() {
        return feedingTheDeviceAt(GuardInput.Disconnected.class);
    }

    private static Parts feedingTheDeviceAt(Class<? extends GuardInput> occasion) {
        return new Parts() {
            @Override
            public GuardRules guard() {
                return (state, input, now) -> {
                    Step step = GuardLifecycle.decide(state, input, now);
                    if (!occasion.isInstance(input) || !step.state().isGuarding()) {
                        return step;
                    }
                    GuardLease lease = step.state().guarded().announcedLease();
                    boolean isHeld = lease.end(state.promisesNeeded()).compareTo(now.lease()) > 0;
                    GuardLease.Renewal renewal =
                            new GuardLease.Renewal(lease.wd(), now.lease().plus(lease.wd()));
                    return isHeld ? adding(step, new GuardAction.FeedDevice(renewal)) : step;
                };
            }

            @Override
            public boolean hasDeviceEverywhere() {
                return true;
            }
        };
    }

    /** The guard lets its deadline pass, and goes on with the same lease. */
    static Parts expiryForgotten() {
        return guard((state, input, now) -> {
            Step step = GuardLifecycle.decide(state, input, now);
            boolean hasExpired = state.phase() instanceof GuardPhase.Armed armed
                    && now.lease().compareTo(armed.deadline()) >= 0;
            return hasExpired
                    ? GuardLifecycle.decide(
                            state.in(new GuardPhase.Armed(now.lease().plusHours(1))), input, now)
                    : step;
        });
    }

    static Parts tooShort() {
        return changing((input, _) -> input instanceof GuardInput.Asked(String node, Ask ask)
                ? new GuardInput.Asked(
                        node,
                        RecordBuilder.from(ask)
                                .set(Ask::duration, ask.span().minusSeconds(1))
                                .build())
                : input);
    }

    static Parts fromArrival() {
        return changing((input, now) -> input instanceof GuardInput.Promised(String node, Ask ask)
                ? new GuardInput.Promised(
                        node, RecordBuilder.from(ask).set(Ask::sentAt, now).build())
                : input);
    }

    static Parts forEver() {
        return changing((input, _) ->
                input instanceof GuardInput.SetPeers set ? new GuardInput.SetPeers(set.peers(), Set.of()) : input);
    }

    /** A guard that has promised that node before does so again at once, though it has released it since. */
    static Parts releaseNotLatched() {
        return new Parts() {
            @Override
            public GuardRules guard() {
                Set<String> promised = new HashSet<>();
                return (state, input, now) -> {
                    Step step = GuardLifecycle.decide(state, input, now);
                    if (!(input instanceof GuardInput.Asked asked)) {
                        return step;
                    }
                    if (step.actions().contains(YES)) {
                        promised.add(asked.node());
                    }
                    return step.state().isGuarding() && promised.contains(asked.node()) ? adding(step, YES) : step;
                };
            }
        };
    }

    static Parts beforeArming() {
        return guard((state, input, now) -> {
            Step step = GuardLifecycle.decide(state, input, now);
            return input instanceof GuardInput.Asked && !step.state().isGuarding() ? adding(step, YES) : step;
        });
    }

    static Parts endsWithServices() {
        return guard((state, input, now) -> {
            boolean ends = input instanceof GuardInput.Disconnected && state.isGuarding();
            GuardState before = ends
                    ? GuardLifecycle.decide(
                                    state,
                                    new GuardInput.StopNode(state.guarded().incarnation()),
                                    now)
                            .state()
                    : state;
            return GuardLifecycle.decide(before, input, now);
        });
    }

    /** The guard hands no incarnation over, and takes the next one beside the guests of the old. */
    static Parts guestsInherited() {
        return guard((state, input, now) -> {
            boolean forgets =
                    input instanceof GuardInput.Resume && state.phase() instanceof GuardPhase.AwaitingServices;
            return GuardLifecycle.decide(forgets ? state.in(new GuardPhase.Unarmed()) : state, input, now);
        });
    }

    static Parts ownFenceIgnored() {
        return new Parts() {
            @Override
            public IncarnationLifecycle.Step incarnation(IncarnationState state, IncarnationInput input) {
                return input instanceof IncarnationInput.Fenced
                        ? new IncarnationLifecycle.Step(state, List.of())
                        : super.incarnation(state, input);
            }
        };
    }

    private static Step adding(Step step, GuardAction action) {
        return new Step(
                step.state(),
                Stream.concat(step.actions().stream(), Stream.of(action)).toList(),
                step.denial());
    }

    /** The change gets the time on the lease clock too. */
    private static Parts changing(BiFunction<GuardInput, Duration, GuardInput> change) {
        return guard((state, input, now) -> GuardLifecycle.decide(state, change.apply(input, now.lease()), now));
    }

    private static Parts guard(Parts.GuardRules rules) {
        return new Parts() {
            @Override
            public GuardRules guard() {
                return rules;
            }
        };
    }
}
