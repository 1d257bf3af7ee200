package dev.holdfast.core.decide.plan;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.membership.NodeCommands;
import dev.holdfast.core.decide.order.GuestOrdering;
import dev.holdfast.core.event.PlanEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.plan.ClusterStop;
import dev.holdfast.core.plan.HostState;
import dev.holdfast.core.plan.UpsStatus;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Plans;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What follows from low batteries: the stop of the cluster if they cost its majority, and otherwise a drain. */
final class UpsRules {

    /** How long a host takes to go off. */
    private static final Duration POWER_OFF_TIME = Duration.ofMinutes(1);

    /** A low battery drains its node only after this. If other hosts share the UPS, the cluster has begun to stop by then. */
    private static final Duration DRAIN_DELAY = Duration.ofSeconds(20);

    /** The clock moves in steps of about a second, unless the log stood still. */
    private static final Duration LONGEST_CLOCK_STEP = Duration.ofSeconds(5);

    private UpsRules() {}

    /** How long the stop of the cluster may take: the longest chain of stops, the last copies, and the hosts. */
    static Duration needed(ClusterState state) {
        Map<String, Duration> known = new HashMap<>();
        return longestStopChain(state, state.guests().values().stream(), known)
                .plus(StopRules.COPY_TIMEOUT_ON_BATTERY)
                .plus(POWER_OFF_TIME);
    }

    private static Duration longestStopChain(
            ClusterState state, Stream<GuestState> guests, Map<String, Duration> known) {
        return guests.filter(guest -> !guest.runners().isEmpty())
                .map(guest -> {
                    if (!known.containsKey(guest.name())) {
                        known.put(
                                guest.name(),
                                guest.spec()
                                        .stopGrace()
                                        .plus(longestStopChain(state, GuestOrdering.successors(state, guest), known)));
                    }
                    return known.get(guest.name());
                })
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** The power may have returned while the log stood still, and that report may still be on its way. */
    static void discountStall(Turn turn, Duration passed) {
        if (passed.compareTo(LONGEST_CLOCK_STEP) <= 0 || !turn.state().hasRules(RulesVersion.V4)) {
            return;
        }
        turn.state().plans().hosts().forEach((node, host) -> {
            if (host.facts().ups().isOnBattery()) {
                turn.decide(
                        Rule.OWN_REPORT,
                        Reason.of(
                                "battery-time-discounted",
                                "the log stood still; that time does not count for the UPS of %s",
                                node),
                        text -> new PlanEvent.HostChanged(
                                node, host.with(HostState::since, host.since().plus(passed)), text));
            }
        });
    }

    static void step(Turn turn) {
        ClusterState state = turn.state();
        Plans plans = state.plans();
        ClusterStop stop = plans.stop();
        List<String> low = PlanRules.nodes(state, node -> hasLastingLowBattery(state, node));
        boolean losesMajority = !low.isEmpty()
                && !PlanRules.isMajority(state, node -> node.mayRunWhatItNames() && !low.contains(node.name()));
        boolean isStoppedByUps = stop != null && stop.byUps();
        if (losesMajority && stop == null) {
            StopRules.begin(turn, "the low UPS of " + String.join(", ", low), StopRules.Cause.UPS);
        } else if (losesMajority && !stop.powerOff()) {
            StopRules.begin(turn, stop.who(), StopRules.Cause.PERSON_AND_UPS);
        } else if (isStoppedByUps && hasPowerAgain(state) && mayWithdraw(state, stop)) {
            withdraw(turn, stop);
        }
        for (String node : plans.hosts().keySet()) {
            plans.host(state.node(node)).ifPresent(host -> drainOrReopen(turn, state.node(node), host));
        }
    }

    private static boolean hasLastingLowBattery(ClusterState state, NodeState node) {
        return isLiveHost(
                state,
                node,
                host -> host.facts().ups() == UpsStatus.LOW
                        && host.hasLasted(state.clock().now()));
    }

    /** Whether the node is live, and its host has reported something that passes the test. */
    private static boolean isLiveHost(ClusterState state, NodeState node, Predicate<HostState> test) {
        return node.isLive() && state.plans().host(node).filter(test).isPresent();
    }

    /** What a person has stopped does not start again only because the power returns. */
    private static void withdraw(Turn turn, ClusterStop stop) {
        if (!stop.byPerson()) {
            StopRules.end(turn, Reason.of("power-back", "the power is back"));
        } else if (stop.stage() != ClusterStop.Stage.STOPPED) {
            StopRules.begin(turn, stop.who(), StopRules.Cause.PERSON);
        }
    }

    /** Whatever the charge, guests that have not stopped yet run on, and a person's stop becomes that person's again. */
    private static boolean mayWithdraw(ClusterState state, ClusterStop stop) {
        return stop.byPerson() || stop.stage() == ClusterStop.Stage.STOPPING || allowsStart(state, stop);
    }

    /** Whether a majority could carry its guests through another outage, after a stop that a UPS caused. */
    static boolean allowsStart(ClusterState state, ClusterStop stop) {
        boolean awaitsCharge = stop.byUps() && state.hasRules(RulesVersion.V4);
        return !awaitsCharge || PlanRules.isMajority(state, node -> isLiveHost(state, node, UpsRules::isCharged));
    }

    private static boolean isCharged(HostState host) {
        return !host.facts().ups().isOnBattery() && !host.facts().charging();
    }

    /** False during a cold start: if the hosts were off, the stop ends by the rule of {@link StopRules#step}. */
    private static boolean hasPowerAgain(ClusterState state) {
        return state.coldStart() == null
                && !StopRules.isGoingOff(state)
                && PlanRules.isMajority(state, node -> isLiveHost(state, node, UpsRules::hasMains));
    }

    private static boolean hasMains(HostState host) {
        return host.facts().ups() == UpsStatus.ONLINE || host.facts().ups() == UpsStatus.NONE;
    }

    private static void drainOrReopen(Turn turn, NodeState node, HostState host) {
        boolean isDue = host.facts().ups() == UpsStatus.LOW
                && PlanRules.hasPassed(turn.state(), host.since(), DRAIN_DELAY)
                && node.isLive();
        boolean isInService =
                !host.drained() && !node.maintenance() && turn.state().plans().stop() == null;
        if (isDue && isInService) {
            turn.decide(
                    Rule.OWN_REPORT,
                    Reason.of("drained-on-battery", "%s is drained, because its UPS is nearly empty", node.name()),
                    text -> new PlanEvent.HostChanged(node.name(), host.with(HostState::drained, true), text));
            NodeCommands.beginMaintenance(turn, node);
        } else if (host.drained() && hasMains(host)) {
            turn.decide(
                    Rule.OWN_REPORT,
                    Reason.of("node-has-power", "%s has power again", node.name()),
                    text -> new PlanEvent.HostChanged(node.name(), host.with(HostState::drained, false), text));
            NodeCommands.endMaintenance(turn, node);
        }
    }
}
