package dev.holdfast.core.fold;

import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.PlanEvent;
import dev.holdfast.core.event.SupervisionEvent;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.plan.ClusterStop;
import dev.holdfast.core.plan.GuestPlan;
import dev.holdfast.core.plan.Move;
import dev.holdfast.core.plan.RollingReboot;
import dev.holdfast.core.plan.Usage;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.sorted.Sorted;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestEdit;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Plans;
import java.time.Duration;
import java.util.List;

/** What events do to planned work, and to a guest's part in it. */
public final class PlanFold {

    /** After a move of the cluster's own that has failed. */
    private static final Duration REST = Duration.ofMinutes(30);

    private PlanFold() {}

    /** Soft state: what a guest uses. */
    public static ClusterState measured(ClusterState state, GuestState guest, Usage usage) {
        return state.withGuest(guest.edited(edit -> edit.plan = edit.plan.with(GuestPlan::usage, usage)));
    }

    public static ClusterState addressed(ClusterState state, GuestState guest, List<String> addresses) {
        return state.withGuest(guest.edited(edit -> edit.plan = edit.plan.with(GuestPlan::addresses, addresses)));
    }

    static ClusterState apply(ClusterState state, PlanEvent event) {
        Plans plans = state.plans();
        return switch (event) {
            case PlanEvent.DisarmingChanged e ->
                (e.disarming() == null ? armed(state) : state).withPlans(plans.with(Plans::disarming, e.disarming()));
            case PlanEvent.StopChanged e -> parked(state, e.stop()).withPlans(plans.with(Plans::stop, e.stop()));
            case PlanEvent.RebootChanged e -> state.withPlans(plans.with(Plans::reboot, e.reboot()));
            case PlanEvent.BalancingChanged e -> state.withPlans(plans.with(Plans::balancing, e.balancing()));
            case PlanEvent.HostChanged e ->
                state.withPlans(plans.with(Plans::hosts, Sorted.with(plans.hosts(), e.node(), e.host())));
        };
    }

    /** Whoever still has the long lease by now is proven off (rule D4). */
    private static ClusterState armed(ClusterState state) {
        ClusterState next = state;
        for (NodeState node : state.nodes().values()) {
            next = node.isDisarmed()
                    ? next.withNode(node.withSilence(state.settings().timing().leaseAndWd()))
                    : next;
        }
        return Fold.edited(
                next,
                next.guests().values(),
                guest -> guest.plan().released(),
                edit -> edit.plan = edit.plan.with(GuestPlan::released, false));
    }

    private static ClusterState parked(ClusterState state, ClusterStop stop) {
        return stop == null || stop.stage() != ClusterStop.Stage.COPYING
                ? state
                : Fold.edited(
                        state,
                        state.guests().values(),
                        guest -> guest.runners().isEmpty(),
                        edit -> edit.plan = edit.plan.with(GuestPlan::parked, true));
    }

    /** Before the event itself is applied. */
    static void apply(ClusterState state, GuestEdit edit, GuestEvent event) {
        GuestPlan plan = edit.plan;
        Duration now = state.clock().now();
        edit.plan = switch (event) {
            case GuestEvent.StartConfirmed e -> plan.started(e.runner().node());
            case GuestEvent.GuestWaiting e -> waiting(plan, e, now);
            case GuestEvent.GuestRequested e -> requested(state, edit, e.state());
            case GuestEvent.GuestUnanswering _
            when state.plans().disarming() != null -> plan.with(GuestPlan::silent, true);
            case GuestEvent.GuestAnswering _, SupervisionEvent.ProbeExcused _
            when plan.silent() -> plan.with(GuestPlan::silent, false);
            case GuestEvent.StopGuest e
            when state.plans().disarming() != null && isPlanned(edit, e) -> plan.with(GuestPlan::released, true);
            case GuestEvent.MoveBegun e -> moving(state, edit, e.move());
            case GuestEvent.MoveEnded e
            when !e.arrived() && edit.move != null && edit.move.cause() != null ->
                plan.with(GuestPlan::restsUntil, now.plus(REST));
            default -> plan;
        };
    }

    /** Such a guest has not died, so it starts again in a disarmed cluster too. */
    private static boolean isPlanned(GuestEdit edit, GuestEvent.StopGuest stop) {
        return !stop.failing() && edit.runners.size() == 1;
    }

    /** Before rules 4 a reason had no code. */
    private static GuestPlan waiting(GuestPlan plan, GuestEvent.GuestWaiting event, Duration now) {
        boolean isForOthers = event.reasonKey() == null
                ? event.reason().startsWith("it starts after ")
                : Reason.hasCode(event.reasonKey(), GuestPlan.STARTS_AFTER);
        return isForOthers == (plan.waitsSince() != null)
                ? plan
                : plan.with(GuestPlan::waitsSince, isForOthers ? now : null);
    }

    private static GuestPlan requested(ClusterState state, GuestEdit edit, RequestedState wanted) {
        return edit.plan
                .with(GuestPlan::waitsSince, null)
                .with(
                        GuestPlan::released,
                        wanted == RequestedState.STARTED && state.plans().disarming() != null);
    }

    /** A person who moves it has chosen another home, unless its own was not to be had. */
    private static GuestPlan moving(ClusterState state, GuestEdit edit, Move move) {
        if (move.purpose() == Move.Purpose.SWITCHOVER
                && move.cause() == null
                && edit.plan.home() != null
                && state.node(edit.plan.home()).takesGuests()) {
            return edit.plan.with(GuestPlan::home, null);
        }
        RollingReboot reboot = state.plans().reboot();
        boolean comesBack = edit.spec.nodes().comeBack() || reboot != null && reboot.comeBack();
        return comesBack && move.purpose() == Move.Purpose.DRAIN && edit.plan.home() == null
                ? edit.plan.with(GuestPlan::home, edit.lastWriter.node())
                : edit.plan;
    }
}
