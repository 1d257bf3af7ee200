package dev.holdfast.core.decide.plan;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.balance.Corrections;
import dev.holdfast.core.decide.membership.Departure;
import dev.holdfast.core.decide.membership.NodeCommands;
import dev.holdfast.core.decide.membership.VoterSync;
import dev.holdfast.core.event.PlanEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.message.HostReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.plan.HostFacts;
import dev.holdfast.core.plan.HostState;
import dev.holdfast.core.plan.RollingReboot;
import dev.holdfast.core.plan.RollingReboot.Stage;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.text.StoredText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Drains, updates and reboots one host after the other, and halts at the first trouble. */
final class RebootRules {

    /** How long one stage may take. A live migration is waited for beyond that, because it ends by itself. */
    private static final Duration STAGE_TIMEOUT = Duration.ofMinutes(30);

    /** How long a drain waits for a guest that finds no other node. */
    private static final Duration NO_PLACE_TIMEOUT = Duration.ofMinutes(1);

    /** The pause between two hosts. The node that is back reports its state meanwhile, and guests begin to return. */
    private static final Duration SETTLING = Duration.ofSeconds(10);

    /** Stands for a node's name where no node is left out of a check. */
    private static final String NO_NODE = "";

    private RebootRules() {}

    static Answer begin(Turn turn, String who, OperatorCommand.RebootCluster request) {
        ClusterState state = turn.state();
        Optional<Reason> refusal = Optional.ofNullable(state.plans().underWay())
                .or(() -> Optional.of(Reason.of(
                                "reboot-of-one-voter",
                                "the cluster has one voter, so no guest can leave it; reboot the host yourself"))
                        .filter(_ -> state.isAlone()))
                .or(() -> whyUnsafe(state, NO_NODE))
                .or(() -> whyNotAllowed(state, request.run()));
        if (refusal.isPresent()) {
            return Answer.no(refusal.get());
        }
        return PlanRules.accept(
                turn,
                Reason.of(
                        "reboot-begun",
                        "%s reboots %s, one after the other",
                        who,
                        String.join(", ", state.settings().nodes())),
                text -> new PlanEvent.RebootChanged(
                        new RollingReboot(
                                who,
                                request.run(),
                                request.comeBack(),
                                state.settings().nodes(),
                                Stage.WAITING,
                                state.decisions() + 1,
                                state.clock().now().minus(SETTLING),
                                0,
                                null),
                        text));
    }

    /** @param command what each host is to run before its reboot; null for nothing */
    private static Optional<Reason> whyNotAllowed(ClusterState state, String command) {
        List<String> unwilling = PlanRules.nodes(state, node -> !allowsReboot(state, node, command));
        if (unwilling.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Reason.of(
                "reboot-not-allowed",
                "host.yaml on %s does not allow it; it needs a line 'reboot'%s",
                String.join(", ", unwilling),
                command == null ? "" : Reason.of("run-not-allowed", ", and exactly this command under 'run'")));
    }

    private static boolean allowsReboot(ClusterState state, NodeState node, String command) {
        HostFacts facts = state.plans().host(node).map(HostState::facts).orElse(null);
        if (facts == null || !facts.mayReboot()) {
            return false;
        }
        return command == null || facts.mayRun().contains(command);
    }

    /** Only a drain is undone. After that stage the host may be updating or going down, so its node must not get guests. */
    static Answer cancel(Turn turn, String who) {
        RollingReboot reboot = turn.state().plans().reboot();
        if (reboot == null) {
            return Answer.yes(Reason.of("no-reboot", "no rolling reboot is under way"));
        }
        if (reboot.stage() == Stage.DRAINING) {
            NodeCommands.endMaintenance(turn, turn.state().node(reboot.node()));
        }
        return PlanRules.accept(
                turn,
                Reason.of(
                        "reboot-cancelled",
                        "%s ends the rolling reboot%s",
                        who,
                        turn.state().node(reboot.node()).maintenance()
                                ? Reason.of(
                                        "maintenance-remains",
                                        "; when %s is well, run 'node maintenance off %1$s'",
                                        reboot.node())
                                : ""),
                text -> new PlanEvent.RebootChanged(null, text));
    }

    static void onReport(Turn turn, HostReport report) {
        RollingReboot reboot = turn.state().plans().reboot();
        boolean answersPresentOrder =
                reboot != null && reboot.node().equals(report.node()) && reboot.order() == report.order();
        if (!answersPresentOrder) {
            return;
        }
        if (report.failure() != null) {
            halt(
                    turn,
                    reboot,
                    Reason.of("host-command-failed", "on %s, %s", report.node(), StoredText.masked(report.failure())));
        } else if (reboot.stage() == Stage.UPDATING) {
            advance(turn, reboot, Stage.UPDATED);
        }
    }

    static void step(Turn turn) {
        ClusterState state = turn.state();
        RollingReboot reboot = state.plans().reboot();
        if (reboot == null || reboot.stage() == Stage.HALTED) {
            return;
        }
        String nodeAtWork = reboot.stage() == Stage.WAITING ? NO_NODE : reboot.node();
        Optional<Reason> trouble = whyUnsafe(state, nodeAtWork).or(() -> whyStuck(state, reboot));
        Optional<Reason> awaited = whyStageLasts(state, reboot);
        if (trouble.isPresent()) {
            halt(turn, reboot, trouble.get());
        } else if (isOrderUnsafe(state, reboot)) {
            advance(turn, reboot, Stage.UPDATED);
        } else if (awaited.isEmpty()) {
            beginNextStage(turn, reboot);
        } else if (isStageOverdue(state, reboot)) {
            halt(
                    turn,
                    reboot,
                    Reason.of("reboot-timeout", "after %s, %s", DurationText.of(STAGE_TIMEOUT), awaited.get()));
        }
    }

    private static boolean isStageOverdue(ClusterState state, RollingReboot reboot) {
        return PlanRules.hasPassed(state, reboot.since(), STAGE_TIMEOUT)
                && firstGuest(state, guest -> guest.openMigration().isPresent()).isEmpty();
    }

    /** The host waits a few seconds before it acts. If the log comes to need its vote meanwhile, the order is taken back. */
    private static boolean isOrderUnsafe(ClusterState state, RollingReboot reboot) {
        if (reboot.stage() != Stage.REBOOTING || !state.hasRules(RulesVersion.V4)) {
            return false;
        }
        NodeState node = state.node(reboot.node());
        boolean isStillUp =
                node.isLive() && node.shutdown() == null && node.incarnation().boot() == reboot.boot();
        boolean isNeeded = state.settings().voters().stream()
                        .anyMatch(voter -> !state.node(voter).isLive())
                || VoterSync.whyNeeded(state, node.name()) != null;
        return isStillUp && isNeeded;
    }

    /** What halts a rolling reboot at once. A node that is only suspect is waited for. */
    private static Optional<Reason> whyUnsafe(ClusterState state, String nodeAtWork) {
        if (state.plans().stop() != null) {
            return Optional.of(Reason.of("whole-cluster-stopped", "the whole cluster is stopped"));
        }
        return troubleOfNodes(state, nodeAtWork).or(() -> troubleOfGuests(state));
    }

    private static Optional<Reason> troubleOfNodes(ClusterState state, String nodeAtWork) {
        Optional<String> unavailable = firstNode(state, node -> !node.name().equals(nodeAtWork) && isUnavailable(node));
        if (unavailable.isPresent()) {
            NodeState node = state.node(unavailable.get());
            return Optional.of(Reason.of(
                    "node-unavailable",
                    "%s is %s",
                    node.name(),
                    node.isLive() ? node.closed() : node.liveness().word()));
        }
        return firstNode(state, node -> state.plans().ups(node).isOnBattery())
                .map(node -> Reason.of("on-battery", "%s runs on battery", node));
    }

    private static boolean isUnavailable(NodeState node) {
        return node.incarnation() == null || !node.isActing(node.incarnation()) || node.closed() != null;
    }

    private static Optional<Reason> troubleOfGuests(ClusterState state) {
        Predicate<GuestState> isInError =
                guest -> guest.phase() instanceof GuestPhase.Errored && guest.requested() == RequestedState.STARTED;
        Predicate<GuestState> runsIgnored = guest ->
                guest.requested() == RequestedState.IGNORED && !guest.runners().isEmpty();
        Predicate<GuestState> hasPausedReplication =
                guest -> guest.isWanted() && guest.replication().isPaused();
        return firstGuest(state, isInError)
                .map(name -> Reason.of("guest-in-error", "%s is in error", name))
                .or(() -> firstGuest(state, runsIgnored)
                        .map(name -> Reason.of("ignored-guest-stays", "%s is ignored, so it would not be moved", name)))
                .or(() -> firstGuest(state, hasPausedReplication)
                        .map(name -> Reason.of(
                                "resume-replication",
                                "the replication of %s is paused; run 'replicate resume %1$s'",
                                name)));
    }

    private static Optional<Reason> whyStuck(ClusterState state, RollingReboot reboot) {
        if (reboot.stage() != Stage.WAITING && !state.node(reboot.node()).maintenance()) {
            return Optional.of(
                    Reason.of("maintenance-lost", "somebody has ended the maintenance of %s", reboot.node()));
        }
        boolean drainsForLong =
                reboot.stage() == Stage.DRAINING && PlanRules.hasPassed(state, reboot.since(), NO_PLACE_TIMEOUT);
        if (!drainsForLong) {
            return Optional.empty();
        }
        return state.guestsOn(reboot.node()).stream()
                .filter(guest -> guest.waiting() != null && guest.move() == null)
                .findFirst()
                .map(guest -> Reason.of(
                        "guest-cannot-leave",
                        "%s cannot leave: %s",
                        guest.name(),
                        guest.waiting().reason()));
    }

    /** What the present stage waits for; empty if it is over. */
    private static Optional<Reason> whyStageLasts(ClusterState state, RollingReboot reboot) {
        NodeState node = state.node(reboot.node());
        return switch (reboot.stage()) {
            case WAITING ->
                PlanRules.hasPassed(state, reboot.since(), SETTLING)
                        ? whyNotReady(state, NO_NODE)
                        : Optional.of(Reason.of("settling", "it settles"));
            case DRAINING, UPDATED ->
                Departure.holding(state, node.name()).stream()
                        .findFirst()
                        .map(guest -> Reason.of("guest-still-there", "%s is still on %s", guest.name(), node.name()))
                        .or(() -> whyNotReady(state, node.name()));
            case UPDATING, HALTED ->
                Optional.of(Reason.of("host-command-running", "the command has not ended on %s", node.name()));
            case REBOOTING ->
                isBack(node, reboot)
                        ? Optional.empty()
                        : Optional.of(Reason.of("node-not-back", "%s is not back", node.name()));
        };
    }

    private static boolean isBack(NodeState node, RollingReboot reboot) {
        return node.isLive() && node.incarnation().boot() != reboot.boot();
    }

    /** Why the cluster is not whole, or could not do without that node. */
    private static Optional<Reason> whyNotReady(ClusterState state, String without) {
        return Optional.ofNullable(state.whyHalted())
                .or(() -> firstNode(state, node -> !node.isLive())
                        .map(node -> Reason.of("node-not-live", "%s is not live", node)))
                .or(() -> Optional.ofNullable(VoterSync.whyNeeded(state, without)))
                .or(() -> whyGuestsNotReady(state, without));
    }

    private static Optional<Reason> whyGuestsNotReady(ClusterState state, String without) {
        return firstGuest(state, guest -> guest.isWanted() && !isSettled(guest))
                .map(name -> Reason.of("guest-unsettled", "%s moves or does not answer", name))
                .or(() -> firstGuest(state, guest -> guest.isWanted() && !isProtected(state, guest, without))
                        .map(name -> Reason.of("guest-unprotected", "%s lacks a replica or its mirror", name)))
                .or(() -> firstGuest(state, guest -> Corrections.isAboutToReturn(state, guest))
                        .map(name -> Reason.of("guest-not-returned", "%s has not returned", name)));
    }

    private static boolean isSettled(GuestState guest) {
        return GuestFindings.answers(guest) && !Corrections.isUnderWay(guest);
    }

    private static boolean isProtected(ClusterState state, GuestState guest, String without) {
        List<String> targets = PlanRules.nodes(
                state,
                node -> !node.name().equals(without) && !guest.mayRunOn(node.name()) && guest.allows(node.name()));
        boolean hasCurrentReplicas = targets.stream()
                .map(guest.replicas()::get)
                .allMatch(copy ->
                        copy != null && copy.epoch() == guest.lastWriter().epoch());
        boolean needsMirror = guest.spec().replication().isSynchronous() && !targets.isEmpty();
        return hasCurrentReplicas && (!needsMirror || guest.completeMirror().isPresent());
    }

    private static Optional<String> firstNode(ClusterState state, Predicate<NodeState> which) {
        return PlanRules.nodes(state, which).stream().findFirst();
    }

    private static Optional<String> firstGuest(ClusterState state, Predicate<GuestState> which) {
        return state.guests().values().stream().filter(which).findFirst().map(GuestState::name);
    }

    private static void beginNextStage(Turn turn, RollingReboot reboot) {
        NodeState node = turn.state().node(reboot.node());
        if (reboot.left().isEmpty()) {
            turn.decide(
                    Rule.OPERATOR,
                    Reason.of("reboot-complete", "all hosts are rebooted"),
                    text -> new PlanEvent.RebootChanged(null, text));
        } else if (reboot.stage() == Stage.WAITING) {
            advance(turn, reboot, Stage.DRAINING);
            NodeCommands.beginMaintenance(turn, node);
        } else if (reboot.stage() == Stage.REBOOTING) {
            NodeCommands.endMaintenance(turn, node);
            advance(
                    turn,
                    reboot.with(
                            RollingReboot::left,
                            reboot.left().subList(1, reboot.left().size())),
                    Stage.WAITING);
        } else if (reboot.stage() == Stage.UPDATED && turn.state().hasRules(RulesVersion.V4)) {
            // With the boot counter as it was: the host may have carried out an order that was taken back too late.
            advance(turn, reboot, Stage.REBOOTING);
        } else {
            boolean hasCommandToRun = reboot.stage() == Stage.DRAINING && reboot.run() != null;
            advance(
                    turn,
                    reboot.with(RollingReboot::boot, node.incarnation().boot()),
                    hasCommandToRun ? Stage.UPDATING : Stage.REBOOTING);
        }
    }

    private static void halt(Turn turn, RollingReboot reboot, Reason why) {
        Reason reason = Reason.of("reboot-halted", "rolling reboot: halted: %s", why);
        String trouble = turn.recordedEvent(reason, PlanEvent.RebootChanged.class)
                .map(PlanEvent.RebootChanged::reboot)
                .map(RollingReboot::trouble)
                .orElseGet(() -> turn.textOf(why));
        RollingReboot halted = inStage(turn.state(), reboot.with(RollingReboot::trouble, trouble), Stage.HALTED);
        turn.decide(Rule.OPERATOR, reason, text -> new PlanEvent.RebootChanged(halted, text));
    }

    private static void advance(Turn turn, RollingReboot reboot, Stage stage) {
        RollingReboot next = inStage(turn.state(), reboot, stage);
        turn.decide(
                Rule.OPERATOR,
                Reason.of("reboot-advanced", "rolling reboot: %s", next.progress()),
                text -> new PlanEvent.RebootChanged(next, text));
    }

    private static RollingReboot inStage(ClusterState state, RollingReboot reboot, Stage stage) {
        return reboot.toBuilder()
                .set(RollingReboot::stage, stage)
                .set(RollingReboot::order, state.decisions() + 1)
                .set(RollingReboot::since, state.clock().now())
                .build();
    }
}
