package dev.holdfast.core.decide.plan;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.StoredText;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.membership.Departure;
import dev.holdfast.core.decide.membership.NodeCommands;
import dev.holdfast.core.decide.membership.VoterSync;
import dev.holdfast.core.decide.placement.Corrections;
import dev.holdfast.core.event.PlanEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.health.GuestFindings;
import dev.holdfast.core.message.HostReport;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.plan.HostState;
import dev.holdfast.core.plan.RollingReboot;
import dev.holdfast.core.plan.RollingReboot.Stage;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Drains, updates and reboots one host after the other, and halts at the first trouble. */
final class RebootRules {

    /** Of one stage. A live migration is waited for, because it ends by itself. */
    private static final Duration LONGEST = Duration.ofMinutes(30);

    /** So long a guest may find no other node. */
    private static final Duration NO_PLACE = Duration.ofMinutes(1);

    /** For a node that is back to report its own state, and for guests to begin their return. */
    private static final Duration SETTLING = Duration.ofSeconds(10);

    private RebootRules() {}

    static Answer begin(Turn turn, String who, OperatorCommand.RebootCluster request) {
        ClusterState state = turn.state();
        List<String> unwilling = PlanRules.nodes(
                state,
                node -> state.plans()
                        .host(node)
                        .map(HostState::facts)
                        .filter(facts -> facts.mayReboot()
                                && (request.run() == null || facts.mayRun().contains(request.run())))
                        .isEmpty());
        String obstacle = Optional.ofNullable(state.plans().underWay())
                .or(() -> trouble(state, ""))
                .orElse(null);
        if (obstacle != null || !unwilling.isEmpty()) {
            return Answer.no(
                    obstacle != null
                            ? obstacle
                            : "host.yaml on " + String.join(", ", unwilling)
                                    + " does not allow it; it needs a line 'reboot'"
                                    + (request.run() == null ? "" : ", and exactly this command under 'run'"));
        }
        return PlanRules.accept(
                turn,
                new PlanEvent.RebootChanged(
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
                        who + " reboots " + String.join(", ", state.settings().nodes()) + ", one after the other"));
    }

    /** A node that may be updating or going down must not get guests. */
    static Answer cancel(Turn turn, String who) {
        RollingReboot reboot = turn.state().plans().reboot();
        if (reboot == null) {
            return Answer.yes("no rolling reboot is under way");
        }
        if (reboot.stage() == Stage.DRAINING) {
            NodeCommands.endMaintenance(turn, turn.state().node(reboot.node()));
        }
        return PlanRules.accept(
                turn,
                new PlanEvent.RebootChanged(
                        null,
                        who + " ends the rolling reboot"
                                + (turn.state().node(reboot.node()).maintenance()
                                        ? "; when " + reboot.node() + " is well, run 'node maintenance off "
                                                + reboot.node() + "'"
                                        : "")));
    }

    static void hear(Turn turn, HostReport report) {
        RollingReboot reboot = turn.state().plans().reboot();
        if (reboot != null && reboot.node().equals(report.node()) && reboot.order() == report.order()) {
            if (report.failure() != null) {
                halt(turn, reboot, "on " + report.node() + ", " + StoredText.masked(report.failure()));
            } else if (reboot.stage() == Stage.UPDATING) {
                advance(turn, reboot, Stage.UPDATED);
            }
        }
    }

    static void step(Turn turn) {
        ClusterState state = turn.state();
        RollingReboot reboot = state.plans().reboot();
        if (reboot == null || reboot.stage() == Stage.HALTED) {
            return;
        }
        Optional<String> trouble = trouble(state, reboot.stage() == Stage.WAITING ? "" : reboot.node())
                .or(() -> stuck(state, reboot));
        Optional<String> awaited = awaited(state, reboot);
        if (trouble.isPresent()) {
            halt(turn, reboot, trouble.get());
        } else if (awaited.isEmpty()) {
            goOn(turn, reboot);
        } else if (PlanRules.hasPassed(state, reboot.since(), LONGEST)
                && first(state, guest -> guest.openMigration().isPresent()).isEmpty()) {
            halt(turn, reboot, "after " + DurationText.of(LONGEST) + ", " + awaited.get());
        }
    }

    /** What halts it at once. A node that is only suspect is waited for. */
    private static Optional<String> trouble(ClusterState state, String atWork) {
        if (state.plans().stop() != null) {
            return Optional.of("the whole cluster is stopped");
        }
        return PlanRules.nodes(
                        state,
                        node -> !node.name().equals(atWork)
                                && (node.incarnation() == null
                                        || !node.isActing(node.incarnation())
                                        || node.closed() != null))
                .stream()
                .findFirst()
                .map(state::node)
                .map(node -> node.name() + " is "
                        + (node.isLive() ? node.closed() : node.liveness().word()))
                .or(() -> PlanRules.nodes(state, node -> state.plans().ups(node).isOnBattery()).stream()
                        .findFirst()
                        .map(node -> node + " runs on battery"))
                .or(() -> first(
                                state,
                                guest -> guest.phase() instanceof GuestPhase.Errored
                                        && guest.requested() == RequestedState.STARTED)
                        .map(name -> name + " is in error"))
                .or(() -> first(
                                state,
                                guest -> guest.requested() == RequestedState.IGNORED
                                        && !guest.runners().isEmpty())
                        .map(name -> name + " is ignored, so it would not be moved"))
                .or(() -> first(
                                state,
                                guest -> guest.isWanted() && guest.replication().isPaused())
                        .map(name -> "the replication of " + name + " is paused; run 'replicate resume " + name + "'"));
    }

    private static Optional<String> stuck(ClusterState state, RollingReboot reboot) {
        if (reboot.stage() != Stage.WAITING && !state.node(reboot.node()).maintenance()) {
            return Optional.of("somebody has ended the maintenance of " + reboot.node());
        }
        return state.guestsOn(reboot.node()).stream()
                .filter(guest -> reboot.stage() == Stage.DRAINING
                        && guest.waiting() != null
                        && guest.move() == null
                        && PlanRules.hasPassed(state, reboot.since(), NO_PLACE))
                .findFirst()
                .map(guest -> guest.name() + " cannot leave: " + guest.waiting().reason());
    }

    private static Optional<String> awaited(ClusterState state, RollingReboot reboot) {
        NodeState node = state.node(reboot.node());
        return switch (reboot.stage()) {
            case WAITING ->
                PlanRules.hasPassed(state, reboot.since(), SETTLING) ? unwell(state, "") : Optional.of("it settles");
            case DRAINING, UPDATED ->
                Departure.holding(state, node.name()).stream()
                        .findFirst()
                        .map(guest -> guest.name() + " is still on " + node.name())
                        .or(() -> unwell(state, node.name()));
            case UPDATING, HALTED -> Optional.of("the command has not ended on " + node.name());
            case REBOOTING ->
                Optional.of(node.name() + " is not back")
                        .filter(_ -> !node.isLive() || node.incarnation().boot() == reboot.boot());
        };
    }

    /** Why the cluster is not whole, or could not do without that node. */
    private static Optional<String> unwell(ClusterState state, String without) {
        return Optional.ofNullable(state.whyHalted())
                .or(() -> PlanRules.nodes(state, node -> !node.isLive()).stream()
                        .findFirst()
                        .map(node -> node + " is not live"))
                .or(() -> Optional.ofNullable(VoterSync.whyNeeded(state, without)))
                .or(() -> first(
                                state,
                                guest -> guest.isWanted()
                                        && (!GuestFindings.answers(guest) || Corrections.isUnderWay(guest)))
                        .map(name -> name + " moves or does not answer"))
                .or(() -> first(state, guest -> guest.isWanted() && !isProtected(state, guest, without))
                        .map(name -> name + " lacks a replica or its mirror"))
                .or(() -> first(state, guest -> Corrections.isAboutToReturn(state, guest))
                        .map(name -> name + " has not returned"));
    }

    private static boolean isProtected(ClusterState state, GuestState guest, String without) {
        List<String> targets = PlanRules.nodes(
                state,
                node -> !node.name().equals(without)
                        && !guest.mayRunOn(node.name())
                        && guest.spec().allows(node.name()));
        return targets.stream()
                        .map(guest.replicas()::get)
                        .allMatch(copy -> copy != null
                                && copy.epoch() == guest.lastWriter().epoch())
                && (!guest.spec().replication().isSynchronous()
                        || targets.isEmpty()
                        || guest.completeMirror().isPresent());
    }

    private static Optional<String> first(ClusterState state, Predicate<GuestState> which) {
        return state.guests().values().stream().filter(which).findFirst().map(GuestState::name);
    }

    private static void goOn(Turn turn, RollingReboot reboot) {
        NodeState node = turn.state().node(reboot.node());
        if (reboot.left().isEmpty()) {
            turn.decide(Rule.OPERATOR, new PlanEvent.RebootChanged(null, "all hosts are rebooted"));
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
        } else {
            advance(
                    turn,
                    reboot.with(RollingReboot::boot, node.incarnation().boot()),
                    reboot.stage() == Stage.DRAINING && reboot.run() != null ? Stage.UPDATING : Stage.REBOOTING);
        }
    }

    private static void halt(Turn turn, RollingReboot reboot, String why) {
        advance(turn, reboot.with(RollingReboot::trouble, why), Stage.HALTED);
    }

    private static void advance(Turn turn, RollingReboot reboot, Stage stage) {
        RollingReboot next = reboot.toBuilder()
                .set(RollingReboot::stage, stage)
                .set(RollingReboot::order, turn.state().decisions() + 1)
                .set(RollingReboot::since, turn.state().clock().now())
                .build();
        turn.decide(Rule.OPERATOR, new PlanEvent.RebootChanged(next, "rolling reboot: " + next));
    }
}
