package dev.holdfast.core.decide.fencing;

import static dev.holdfast.core.state.Liveness.FENCED;
import static dev.holdfast.core.state.Liveness.SUSPECT;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.membership.GuestService;
import dev.holdfast.core.decide.membership.PromiseRules;
import dev.holdfast.core.decide.membership.Testimony;
import dev.holdfast.core.event.Evidence;
import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.fence.CutOrder;
import dev.holdfast.core.fence.CutPurpose;
import dev.holdfast.core.fence.FenceLevel;
import dev.holdfast.core.fence.FenceTestStage;
import dev.holdfast.core.fence.LevelSteps;
import dev.holdfast.core.fence.PowerCut;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.FenceReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Majority;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.FenceObservation;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Orders to cut the power of a node: when one is given (F2), what answers it (F4), and what makes it void (F5). */
final class PowerCuts {

    /** Orders for one silence, or for one command of a person. */
    static final int MOST_ORDERS = 4;

    private PowerCuts() {}

    static void run(Turn turn, String name) {
        NodeState node = turn.state().node(name);
        Reason reason = node.fencing().cut() == null ? null : whyVoid(turn.state(), node);
        if (reason != null) {
            turn.decide(
                    Rule.POWER_FENCING,
                    reason,
                    text -> new FenceEvent.FencingWithdrawn(
                            name, node.fencing().cut().number(), text, false));
        }
        fenceIfProven(turn, turn.state().node(name));
        repeatByHand(turn, turn.state().node(name));
        orderForSilence(turn, turn.state().node(name));
    }

    /** F4: only the answer to the open order counts. */
    static void answered(Turn turn, FenceReport report) {
        NodeState node = turn.state().node(report.node());
        CutOrder cut = node.fencingOrNone().cut();
        if (cut == null || !answers(report, cut)) {
            refuse(turn, node, report);
        } else if (!report.confirmedOff()) {
            withdraw(turn, report, Reason.of("no-proof", "%s has no proof: %s", report.by(), report.detail()));
        } else if (!cut.levels().contains(report.level())) {
            withdraw(
                    turn,
                    report,
                    Reason.of(
                            "level-not-ordered",
                            "%s used level '%s', which the order does not name",
                            report.by(),
                            report.level()));
        } else if (cut.purpose() != CutPurpose.TEST
                && !node.fencing().levels().get(report.level()).isTested()) {
            withdraw(turn, report, Reason.of("level-not-trusted", "level %s is not trusted any more", report.level()));
        } else {
            turn.decide(
                    Rule.POWER_FENCING,
                    new FenceEvent.PowerReadOff(node.name(), cut.number(), report.by(), report.level(), report.took()));
        }
    }

    /** Gives an order, unless no node can be asked. */
    static boolean order(Turn turn, NodeState node, CutPurpose purpose, List<FenceLevel> levels, Reason reason) {
        List<String> failed = tries(node, purpose).stream().map(CutOrder::by).toList();
        Optional<NodeState> fencer = Fencers.choose(turn.state(), node, levels, failed);
        List<Evidence> evidence = purpose == CutPurpose.FAILURE ? Testimony.of(turn.state(), node) : List.of();
        fencer.ifPresent(by -> turn.decide(
                Rule.POWER_FENCING,
                evidence,
                reason,
                text -> new FenceEvent.FenceNode(
                        node.name(),
                        node.incarnation(),
                        text,
                        turn.state().decisions() + 1,
                        by.name(),
                        by.incarnation(),
                        node.lastOffset(),
                        PowerRules.names(levels),
                        purpose,
                        Fencers.beginBy(turn.state(), by))));
        return fencer.isPresent();
    }

    static List<FenceLevel> usable(ClusterState state, NodeState node) {
        return node.fencingOrNone().usable(state.settings().levelsOf(node.name()));
    }

    private static boolean answers(FenceReport report, CutOrder order) {
        return report.order() == order.number()
                && report.by().equals(order.by())
                && report.incarnation().equals(order.incarnation());
    }

    private static void withdraw(Turn turn, FenceReport report, Reason reason) {
        turn.decide(
                Rule.POWER_FENCING,
                reason,
                text -> new FenceEvent.FencingWithdrawn(report.node(), report.order(), text, true));
    }

    /** A late proof fences nobody. It is still a reading of "off", and is held against the level if the node beats on. */
    private static void refuse(Turn turn, NodeState node, FenceReport report) {
        PowerCut off = node.fencingOrNone().off();
        if (off == null || off.orders().stream().noneMatch(order -> answers(report, order))) {
            PowerRules.refuse(
                    turn,
                    Reason.of("cut-not-ordered", "nobody asked %s to cut the power of %s", report.by(), report.node()));
            return;
        }
        PowerRules.refuse(
                turn,
                node.liveness() == FENCED
                        ? Reason.of(
                                "order-closed-by-fence",
                                "order %s is closed: %s is already fenced",
                                report.order(),
                                node.name())
                        : Reason.of("order-closed", "order %s is closed", report.order()));
        if (report.confirmedOff()
                && report.incarnation().boot() == node.incarnation().boot()) {
            turn.observe(state -> FenceObservation.readAsOff(state, node.name(), report.level()));
        }
    }

    /** F5. A test and a cut by hand are meant for a node that beats. */
    private static Reason whyVoid(ClusterState state, NodeState node) {
        CutOrder cut = node.fencing().cut();
        if (!cut.incarnation().equals(node.incarnation())) {
            return Reason.of("new-incarnation", "%s is %s now", node.name(), node.incarnation());
        }
        if (state.frozen() != null) {
            return Reason.of("frozen", "the cluster is frozen");
        }
        if (cut.purpose() == CutPurpose.FAILURE && node.liveness() == FENCED) {
            return Reason.of("already-fenced", "%s is already fenced", node.name());
        }
        if (cut.purpose() == CutPurpose.FAILURE
                && (node.liveness() != SUSPECT || node.lastOffset() != cut.lastOffset() || isSpared(state, node))) {
            return Reason.of("heard-again", "%s was heard from again", node.name());
        }
        Duration limit = LevelSteps.longest(state.settings().fencing().levels(node.name(), cut.levels()));
        return Fencers.whyGivenUp(state, cut.by(), cut.byIncarnation(), cut.orderedAt(), limit);
    }

    /** A node that was cut by hand is fenced once it is silent, if no heartbeat of it was read after the proof. */
    private static void fenceIfProven(Turn turn, NodeState node) {
        PowerCut off = node.fencing().off();
        if (off == null || off.proof() == null || node.isLive() || node.liveness() == FENCED) {
            return;
        }
        CutOrder answered = off.orders().getLast();
        if (answered.purpose() != CutPurpose.TEST
                && turn.state().frozen() == null
                && answered.incarnation().equals(node.incarnation())
                && node.lastOffset() <= off.provenAtOffset()
                && !isHeard(turn.state(), node)) {
            Fencing.fence(turn, node, Rule.POWER_OFF, List.of(), Reason.of("power-read-off", "%s", off.proof()));
        }
    }

    private static void repeatByHand(Turn turn, NodeState node) {
        PowerCut off = node.fencing().off();
        if (off == null
                || node.fencing().cut() != null
                || !off.isUnanswered()
                || off.orders().getLast().purpose() != CutPurpose.BY_HAND) {
            return;
        }
        List<FenceLevel> levels = usable(turn.state(), node);
        int tries = tries(node, CutPurpose.BY_HAND).size();
        boolean mayRepeat = tries > 0
                && tries < MOST_ORDERS
                && !levels.isEmpty()
                && !turn.state().isHalted();
        if (!mayRepeat
                || !order(turn, node, CutPurpose.BY_HAND, levels, Reason.of("cut-repeated", "a person asked for it"))) {
            turn.decide(
                    Rule.POWER_FENCING,
                    Reason.of(
                            "cut-unproven",
                            "no node read its power as off; if it did go off, run 'holdfast fence on %s'",
                            node.name()),
                    text -> new FenceEvent.PowerLeftOff(node.name(), text));
        }
    }

    /** F2. After the whole cluster was down, a silent machine is most likely still booting. */
    private static void orderForSilence(Turn turn, NodeState node) {
        ClusterState state = turn.state();
        if (node.liveness() != SUSPECT
                || node.fencing().cut() != null
                || node.fencing().levels().isEmpty()) {
            return;
        }
        Duration patience =
                state.settings().fencing().patienceFor(state.settings().timing());
        boolean due = !state.isHalted()
                && !state.settings().disarmed()
                && state.coldStart() == null
                && (node.fencing().test() == null || node.fencing().test().stage() == FenceTestStage.MOVING)
                && tries(node, CutPurpose.FAILURE).size() < MOST_ORDERS
                && isSilentFor(state, node, patience)
                && !isSpared(state, node)
                && !state.guestsOn(node.name()).isEmpty();
        List<FenceLevel> levels = due ? usable(state, node) : List.of();
        if (!levels.isEmpty()) {
            order(
                    turn,
                    node,
                    CutPurpose.FAILURE,
                    levels,
                    Reason.of(
                            "silent-too-long",
                            "silent since offset %s for %s or more",
                            node.lastOffset(),
                            DurationText.of(patience)));
        }
    }

    /** In rounds, so that a stall of the log counts as nothing; and in time, as heartbeats with news come sooner than others. */
    private static boolean isSilentFor(ClusterState state, NodeState node, Duration patience) {
        ClusterSettings settings = state.settings();
        if (state.hasRules(RulesVersion.V3) && node.settingsVersion() != settings.version()) {
            // The rounds before the change may have been shorter than a beat is now.
            return false;
        }
        long rounds = Math.max(
                settings.suspectRounds(),
                Math.ceilDiv(patience.toNanos(), settings.timing().beat().toNanos()));
        Predicate<NodeState> hearsNoGuard = witness ->
                PromiseRules.hasNotHeard(witness, node.name(), patience) || GuestService.isCutOff(state, node);
        return Testimony.missedBy(state, node, rounds) >= Majority.WITNESSES
                && Testimony.provenBy(state, node, patience, hearsNoGuard) >= Majority.WITNESSES;
    }

    private static boolean isSpared(ClusterState state, NodeState node) {
        return isHeard(state, node) && !GuestService.isCutOff(state, node);
    }

    /** A node whose guard asks for promises has power, and its guests run. */
    static boolean isHeard(ClusterState state, NodeState node) {
        return !PromiseRules.hearing(state, node.name()).isEmpty();
    }

    private static List<CutOrder> tries(NodeState node, CutPurpose purpose) {
        PowerCut off = node.fencing().off();
        return off == null ? List.of() : off.triesFor(purpose, node.incarnation(), node.lastOffset());
    }
}
