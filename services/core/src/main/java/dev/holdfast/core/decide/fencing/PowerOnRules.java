package dev.holdfast.core.decide.fencing;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.membership.Silence;
import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.fence.CutPurpose;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.LevelSteps;
import dev.holdfast.core.fence.NodeFencing;
import dev.holdfast.core.fence.PowerCut;
import dev.holdfast.core.fence.PowerOnOrder;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.message.PowerOnReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.FenceObservation;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.List;

/** F11: whatever an order may have switched off is switched on again, once no agent can cut any more. */
final class PowerOnRules {

    static final int MOST_TRIES = 5;

    /** A node is switched on after a fence at most twice in this time. */
    private static final Duration WINDOW = Duration.ofHours(1);

    /** Grows with each try. A BMC behind an outlet needs a minute or so to answer again. */
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private PowerOnRules() {}

    static void run(Turn turn, String name) {
        NodeState node = turn.state().node(name);
        PowerCut off = node.fencing().off();
        if (off == null || node.fencing().cut() != null) {
            return;
        }
        if (levels(turn.state(), node).isEmpty()) {
            turn.observe(state -> FenceObservation.cutForgotten(state, name));
            return;
        }
        if (off.wanted() == null && node.fencing().test() == null) {
            switch (node.liveness()) {
                case FENCED -> afterFence(turn, node, off);
                case LIVE, STOPPED -> withoutFence(turn, node, off);
                case ABSENT, SUSPECT, LAPSED -> {}
            }
        }
        giveUpWaiting(turn, turn.state().node(name));
        order(turn, turn.state().node(name));
    }

    static void answered(Turn turn, PowerOnReport report) {
        PowerOnOrder open = openOn(turn.state().node(report.node()));
        if (open == null || open.number() != report.order() || !open.by().equals(report.by())) {
            PowerRules.refuse(
                    turn,
                    Reason.of(
                            "power-on-not-ordered",
                            "%s has no open order %s to switch %s on",
                            report.by(),
                            report.order(),
                            report.node()));
            return;
        }
        turn.decide(
                Rule.POWER_FENCING,
                new FenceEvent.PowerRestored(report.node(), report.order(), report.by(), report.on(), report.detail()));
    }

    /** Has all that the orders for the node named switched on. */
    static void want(Turn turn, NodeState node, Reason reason) {
        turn.decide(
                Rule.POWER_FENCING,
                reason,
                text -> new FenceEvent.PowerOnWanted(
                        node.name(), node.fencing().off().levels(), text));
    }

    /** The person may be working on the machine. */
    static void confirmedOff(Turn turn, NodeState node, String who) {
        NodeFencing fencing = node.fencingOrNone();
        if (fencing.off() != null && fencing.off().openOn() == null && fencing.test() == null) {
            leaveOff(turn, node, Reason.of("confirmed-off", "%s confirmed that it is off", who));
        }
    }

    private static void afterFence(Turn turn, NodeState node, PowerCut off) {
        if (off.leftOff() != null) {
            return;
        }
        ClusterState state = turn.state();
        Duration after = state.settings().fencing().powerOnAfter();
        List<Duration> before = node.fencing().restoredAt();
        if (off.purpose() != CutPurpose.FAILURE) {
            leaveOff(turn, node, Reason.of("cut-by-hand", "it was switched off by hand"));
        } else if (after.isZero()) {
            leaveOff(turn, node, Reason.of("power-on-never", "powerOnAfter is never"));
        } else if (PowerRules.passed(state, off.fencedAt(), after)) {
            if (before.size() == 2 && !PowerRules.passed(state, before.getFirst(), WINDOW)) {
                leaveOff(turn, node, Reason.of("power-on-limit", "it was switched on twice in the last hour"));
            } else {
                turn.observe(next -> FenceObservation.restoreCounted(next, node.name()));
                want(turn, node, Reason.of("power-on-due", "it was fenced %s ago", DurationText.of(after)));
            }
        }
    }

    /** A node that beats may still have lost one of two outlets. One that was stopped in order is not switched on. */
    private static void withoutFence(Turn turn, NodeState node, PowerCut off) {
        ClusterState state = turn.state();
        if (!isQuiet(state, off) || node.fencing().isReadOff()) {
            return;
        }
        boolean owed = node.isLive()
                && off.purpose() == CutPurpose.FAILURE
                && off.leftOff() == null
                && !state.settings().fencing().powerOnAfter().isZero();
        if (owed) {
            want(
                    turn,
                    node,
                    Reason.of(
                            "outlet-left-off",
                            "order %s may have left an outlet off",
                            off.orders().getLast().number()));
        } else if (node.liveness() == Liveness.STOPPED && off.leftOff() == null && state.hasRules(RulesVersion.V3)) {
            turn.decide(
                    Rule.POWER_FENCING,
                    Reason.of(
                            "left-off-after-stop",
                            "it was stopped in order; if it has no power, run 'holdfast fence on %s'",
                            node.name()),
                    text -> new FenceEvent.PowerLeftOff(node.name(), text));
        } else if ((node.isLive() || off.leftOff() == null)
                && PowerRules.passed(state, off.quietAt(), Silence.untilFenced(state, node))) {
            turn.observe(next -> FenceObservation.cutForgotten(next, node.name()));
        }
    }

    private static void giveUpWaiting(Turn turn, NodeState node) {
        PowerOnOrder open = openOn(node);
        if (open == null) {
            return;
        }
        Duration limit = levels(turn.state(), node).stream()
                .map(level -> LevelSteps.longest(List.of(level)))
                .reduce(Duration.ZERO, Duration::plus);
        Reason reason = Fencers.whyGivenUp(turn.state(), open.by(), open.byIncarnation(), open.orderedAt(), limit);
        if (reason != null) {
            turn.decide(
                    Rule.POWER_FENCING,
                    reason,
                    text -> new FenceEvent.PowerRestored(node.name(), open.number(), open.by(), false, text));
        }
    }

    private static void order(Turn turn, NodeState node) {
        ClusterState state = turn.state();
        PowerCut off = node.fencing().off();
        if (off == null || off.wanted() == null || off.openOn() != null || !isQuiet(state, off)) {
            return;
        }
        int tries = off.ons().size();
        if (tries >= MOST_TRIES) {
            leaveOff(turn, node, Reason.of("power-on-failed", "%s tries to switch it on have failed", MOST_TRIES));
        } else if (tries == 0 || PowerRules.passed(state, off.ons().getLast().orderedAt(), PAUSE.multipliedBy(tries))) {
            List<FenceLevel> levels = levels(state, node);
            Fencers.choose(
                            state,
                            node,
                            levels,
                            off.ons().stream().map(PowerOnOrder::by).toList())
                    .ifPresent(by -> turn.decide(
                            Rule.POWER_FENCING,
                            Reason.of("power-on-wanted", "%s", off.wanted()),
                            text -> new FenceEvent.PowerOnNode(
                                    node.name(),
                                    state.decisions() + 1,
                                    by.name(),
                                    by.incarnation(),
                                    PowerRules.names(levels),
                                    text,
                                    Fencers.beginBy(state, by))));
        }
    }

    private static void leaveOff(Turn turn, NodeState node, Reason why) {
        turn.decide(
                Rule.POWER_FENCING,
                Reason.of("left-off", "%s; to switch it on, run 'holdfast fence on %s'", why, node.name()),
                text -> new FenceEvent.PowerLeftOff(node.name(), text));
    }

    /** A cut that was never ordered leaves nothing to wait for. */
    private static boolean isQuiet(ClusterState state, PowerCut off) {
        return off.orders().isEmpty() || PowerRules.passed(state, off.quietAt(), PowerRules.GRACE);
    }

    private static PowerOnOrder openOn(NodeState node) {
        PowerCut off = node.fencingOrNone().off();
        return off == null ? null : off.openOn();
    }

    /** Those that may be off and are still in the settings. */
    private static List<FenceLevel> levels(ClusterState state, NodeState node) {
        return state.settings().levelsOf(node.name()).stream()
                .filter(level -> node.fencing().off().levels().contains(level.name()))
                .toList();
    }
}
