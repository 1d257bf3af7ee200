package dev.holdfast.core.decide.plan;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.balance.Corrections;
import dev.holdfast.core.decide.balance.LoadBalance;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.PlanEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.plan.BalancePolicy;
import dev.holdfast.core.plan.Balancing;
import dev.holdfast.core.plan.Move;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Moves one guest at a time while the load has been uneven for long. */
final class BalanceRules {

    private BalanceRules() {}

    static Answer set(Turn turn, String who, BalancePolicy policy) {
        if (policy == null) {
            return PlanRules.accept(
                    turn,
                    Reason.of("balancing-off", "%s switches balancing off", who),
                    text -> new PlanEvent.BalancingChanged(null, text));
        }
        Balancing before = turn.state().plans().balancing();
        return policy.mistake()
                .map(Answer::no)
                .orElseGet(() -> PlanRules.accept(
                        turn,
                        Reason.of("balancing-on", "%s switches balancing on: %s", who, policy.description()),
                        text -> new PlanEvent.BalancingChanged(
                                new Balancing(policy, null, before == null ? List.of() : before.moves()), text)));
    }

    static void step(Turn turn) {
        ClusterState state = turn.state();
        Balancing balancing = state.plans().balancing();
        if (balancing == null
                || state.plans().underWay() != null
                || state.guests().values().stream().anyMatch(Corrections::isUnderWay)) {
            return;
        }
        LoadBalance load = new LoadBalance(state, balancing.policy());
        if (load.isUneven() != (balancing.unevenSince() != null)) {
            turn.decide(
                    Rule.PLACEMENT,
                    load.isUneven()
                            ? Reason.of("load-uneven", "the load is uneven, in percent: %s", load.loads())
                            : Reason.of("load-even", "the load is even enough, in percent: %s", load.loads()),
                    text -> new PlanEvent.BalancingChanged(
                            new Balancing(
                                    balancing.policy(),
                                    load.isUneven() ? state.clock().now() : null,
                                    balancing.moves()),
                            text));
        } else if (load.isUneven()
                && PlanRules.hasPassed(
                        state, balancing.unevenSince(), balancing.policy().after())) {
            move(turn, balancing, load);
        }
    }

    private static void move(Turn turn, Balancing balancing, LoadBalance load) {
        BalancePolicy policy = balancing.policy();
        long now = turn.state().clock().now().toSeconds();
        List<Long> moves = new ArrayList<>(balancing.moves());
        moves.removeIf(at -> now - at >= Duration.ofDays(1).toSeconds());
        if (moves.size() >= policy.limit()
                || !moves.isEmpty() && now - moves.getLast() < policy.rest().toSeconds()) {
            return;
        }
        load.next().ifPresent(step -> {
            moves.add(now);
            turn.decide(
                    Rule.PLACEMENT,
                    Reason.of(
                            "balancing-move",
                            "balancing makes move %s of at most %s a day",
                            moves.size(),
                            policy.limit()),
                    text -> new PlanEvent.BalancingChanged(
                            new Balancing(policy, balancing.unevenSince(), moves), text));
            turn.decide(
                    Rule.PLACEMENT,
                    step.cause(),
                    text -> new GuestEvent.MoveBegun(
                            step.guest(),
                            new Move(Move.Purpose.SWITCHOVER, step.to(), false, 0, text, !policy.cold())));
        });
    }
}
