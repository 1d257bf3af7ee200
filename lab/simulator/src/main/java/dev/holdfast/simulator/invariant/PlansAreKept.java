package dev.holdfast.simulator.invariant;

import dev.holdfast.core.event.Decision;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.PlanEvent;
import dev.holdfast.core.guest.NodeRules;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.plan.Balancing;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Order, strict rules, holds and the limits of balancing, judged from the specifications without the code that places guests. */
public final class PlansAreKept extends Invariant {
    /** Epochs that ended without a report on a disarmed node. */
    private final Set<Long> unheard = new HashSet<>();

    @Override
    public String sentence() {
        return "guests start in order and where their rules allow, and planned work holds what it promises";
    }

    @Override
    public void decided(Decision decision, ClusterState before, ClusterState after, long inputNanos) {
        statesLoss(decision.event(), before, after);
        switch (decision.event()) {
            case GuestEvent.StartGuest start
            when start.incoming() == null && before.guests().containsKey(start.guest()) ->
                started(start, before, after);
            case GuestEvent.PromoteReplica promote
            when before.guests().get(promote.guest()).phase() instanceof GuestPhase.Handing -> {}
            case GuestEvent.PromoteReplica promote ->
                placed(after.guests().get(promote.guest()), promote.node(), before, after);
            case GuestEvent.StopGuest stop ->
                require(
                        !stop.failing()
                                || !before.settings().disarmed()
                                || !stop.reason().startsWith("it does not answer:"),
                        stop.summary() + " while the cluster is disarmed");
            case PlanEvent.BalancingChanged changed ->
                balanced(changed.balancing(), before.plans().balancing());
            case PlanEvent.DisarmingChanged changed when changed.disarming() == null -> armed(after);
            default -> {}
        }
    }

    /** Rule D5. A mirror or a last snapshot still loses nothing. */
    private void statesLoss(Event event, ClusterState before, ClusterState after) {
        if (event instanceof GuestEvent.RunnerDischarged ended
                && ended.reportedAt() == null
                && before.node(ended.runner().node()).isDisarmed()) {
            unheard.add(ended.runner().epoch());
        }
        if (event instanceof GuestEvent.PromoteReplica promote
                && promote.dataLoss() != null
                && promote.dataLoss().isPositive()) {
            require(
                    !unheard.contains(
                            after.guests().get(promote.guest()).lastWriter().epoch()),
                    promote.summary() + ", though it may have run on while disarmed");
        }
    }

    private void started(GuestEvent.StartGuest start, ClusterState before, ClusterState after) {
        require(
                before.plans().stop() == null || after.plans().stop() == null,
                start.summary() + " while the cluster is stopped");
        GuestState guest = after.guests().get(start.guest());
        Duration since = Objects.requireNonNullElse(
                guest.plan().waitsSince(), after.clock().now());
        boolean hasWaited = guest.move() != null
                || after.clock().now().minus(since).compareTo(guest.spec().afterLimit()) >= 0;
        for (String name : hasWaited ? guest.spec().requires() : guest.spec().predecessors()) {
            require(
                    Stream.of(before, after)
                            .anyMatch(state -> state.guests().containsKey(name)
                                    && GuestFindings.answers(state.guests().get(name))),
                    start.summary() + " before " + name + " answers");
        }
        if (before.guests().get(start.guest()).destination() == null) {
            placed(guest, start.node(), before, after);
        }
    }

    /** A move, or a guest that failed beside its partners, may lead a group away, and a group may be split already. */
    private void placed(GuestState guest, String node, ClusterState before, ClusterState after) {
        Set<String> partners = new HashSet<>();
        for (GuestState other : after.guests().values()) {
            require(
                    !shares(guest, other, NodeRules::apart) || !other.mayRunOn(node),
                    guest.name() + " comes to " + other.name() + " on " + node);
            if (shares(guest, other, NodeRules::together) && other.destination() == null && other.move() == null) {
                other.runners().stream()
                        .map(Runner::node)
                        .filter(there -> after.node(there).isLive())
                        .forEach(partners::add);
            }
        }
        boolean hasCompany = Stream.of(before, after)
                .flatMap(state -> state.guests().values().stream())
                .anyMatch(other -> !other.name().equals(guest.name())
                        && (other.mayRunOn(node) || node.equals(other.destination())));
        require(
                guest.move() != null || guest.attempts().tried().containsAll(partners) || hasCompany,
                guest.name() + " comes to " + node + ", and its partners run on " + partners);
    }

    private static boolean shares(GuestState one, GuestState other, Function<NodeRules, List<String>> rule) {
        return rule.apply(one.spec().nodes()).contains(other.name())
                || rule.apply(other.spec().nodes()).contains(one.name());
    }

    private void balanced(Balancing now, Balancing before) {
        if (now != null
                && before != null
                && !before.moves().isEmpty()
                && !now.moves().isEmpty()
                && !now.moves().equals(before.moves())) {
            require(
                    now.moves().getLast() - before.moves().getLast()
                                    >= before.policy().rest().toSeconds()
                            && now.moves().size() <= before.policy().limit(),
                    "balancing moves at " + now.moves() + " after " + before.moves());
        }
    }

    private void armed(ClusterState state) {
        for (NodeState node : state.nodes().values()) {
            require(
                    state.guestsOn(node.name()).isEmpty()
                            || node.settingsVersion() == state.settings().version(),
                    "the cluster is armed without a word of " + node.name());
        }
    }
}
