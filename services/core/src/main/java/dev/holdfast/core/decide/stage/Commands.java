package dev.holdfast.core.decide.stage;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.alerts.AttentionCommands;
import dev.holdfast.core.decide.backup.BackupRequests;
import dev.holdfast.core.decide.fencing.FenceCommands;
import dev.holdfast.core.decide.fencing.WatchdogRules;
import dev.holdfast.core.decide.membership.NodeCommands;
import dev.holdfast.core.decide.mirror.LiveMoves;
import dev.holdfast.core.decide.mirror.Migrations;
import dev.holdfast.core.decide.order.Dependents;
import dev.holdfast.core.decide.placement.Candidates;
import dev.holdfast.core.decide.plan.IsoRules;
import dev.holdfast.core.decide.plan.PlanRules;
import dev.holdfast.core.decide.promise.PromiseEnds;
import dev.holdfast.core.decide.replica.SeenRule;
import dev.holdfast.core.decide.snapshot.ActionRules;
import dev.holdfast.core.decide.snapshot.LastCopies;
import dev.holdfast.core.decide.snapshot.SnapshotRules;
import dev.holdfast.core.decide.start.GuestMaintenance;
import dev.holdfast.core.decide.storage.Deletions;
import dev.holdfast.core.decide.storage.ReplicationCommands;
import dev.holdfast.core.decide.storage.Restores;
import dev.holdfast.core.decide.verify.DrillRule;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.event.SupervisionEvent;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.plan.Move;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Operators' commands: each is accepted or refused with a reason, in the turn that reads it. */
public final class Commands {

    private Commands() {}

    public static void answer(Turn turn, OperatorCommand command) {
        if (turn.state().answered().contains(command.id())) {
            return;
        }
        Reason changed = SeenRule.refusalOf(turn.state(), command);
        if (changed != null) {
            answer(turn, command, Answer.no(changed));
            return;
        }
        switch (command.request()) {
            case OperatorCommand.AttentionRequest request ->
                answer(turn, command, AttentionCommands.answer(turn, command, request));
            case OperatorCommand.BackupCommand _ -> onGuest(turn, command, guest -> BackupRequests.answer(turn, guest, command));
            case OperatorCommand.GuestMaintenanceRequest _ ->
                onGuest(turn, command, guest -> GuestMaintenance.answer(turn, guest, command));
            case OperatorCommand.PlanRequest request -> answer(turn, command, PlanRules.answer(turn, command, request));
            case OperatorCommand.TestFencing _, OperatorCommand.TestWatchdog _ when turn.state().plans().underWay() != null ->
                answer(turn, command, Answer.no(turn.state().plans().underWay()));
            case OperatorCommand.FenceRequest _ -> onNode(turn, command, node -> FenceCommands.answer(turn, node, command));
            case OperatorCommand.TestWatchdog _ -> onNode(turn, command, node -> WatchdogRules.answer(turn, node, command));
            case OperatorCommand.RenameGuest rename -> onGuest(turn, command, guest -> Renames.answer(turn, guest, rename));
            case OperatorCommand.ReplaceVolume replace ->
                onGuest(turn, command, guest -> Restores.answer(turn, guest, replace, command.who()));
            case OperatorCommand.SnapshotCommand _ -> onGuest(turn, command, guest -> SnapshotRules.answer(turn, guest, command));
            case OperatorCommand.RequestAction action ->
                ActionRules.order(turn, command, action).ifPresent(refusal -> answer(turn, command, refusal));
            case OperatorCommand.RequestIso iso -> IsoRules.order(turn, command, iso).ifPresent(refusal -> answer(turn, command, refusal));
            case OperatorCommand.DeleteGuestData delete -> answer(turn, command, Deletions.answer(turn, delete.guest()));
            case OperatorCommand.DeclareGuest _, OperatorCommand.ConfirmOff _ -> { }
            case OperatorCommand.EndPromises end -> onNode(turn, command, node -> PromiseEnds.byHand(turn, node, command.who(), end.force()));
            case OperatorCommand.DrainNode _ -> onNode(turn, command, node -> NodeCommands.drain(turn, node));
            case OperatorCommand.BeginMaintenance _ -> onNode(turn, command, node -> NodeCommands.beginMaintenance(turn, node));
            case OperatorCommand.EndMaintenance _ -> onNode(turn, command, node -> NodeCommands.endMaintenance(turn, node));
            case OperatorCommand.ShutdownNode shutdown ->
                onNode(turn, command, node -> shutdown(turn, node, shutdown.policy().resolved(shutdown.reboot())));
            case OperatorCommand.ReplaceNode replace ->
                onNode(turn, command, node -> NodeCommands.replace(turn, node, replace.machine()));
            case OperatorCommand.DrillNode drill -> onNode(turn, command, node -> DrillRule.answer(turn.state(), node, drill.maxLoss()));
            case OperatorCommand.DrillGuest drill ->
                onGuest(turn, command, guest -> DrillRule.answer(turn.state(), guest, drill.maxLoss()));
            case OperatorCommand.RemoveGuest remove -> onGuest(turn, command, guest -> remove(turn, guest, remove.leaveRunning()));
            case OperatorCommand.RequestStart _ -> onGuest(turn, command, guest -> start(turn, guest));
            case OperatorCommand.RequestStop _ -> onGuest(turn, command, guest -> stop(turn, guest));
            case OperatorCommand.RequestDisable _ -> onGuest(turn, command, guest -> disable(turn, guest));
            case OperatorCommand.RequestIgnore _ -> onGuest(turn, command, guest -> ignore(turn, guest));
            case OperatorCommand.ClearGuest _ -> onGuest(turn, command, guest -> clear(turn, guest));
            case OperatorCommand.AcceptLoss _ -> onGuest(turn, command, guest -> acceptLoss(turn, guest));
            case OperatorCommand.RequestReplication _ ->
                onGuest(turn, command, guest -> ReplicationCommands.now(turn, guest, command.id()));
            case OperatorCommand.PauseReplication _ ->
                onGuest(turn, command, guest -> ReplicationCommands.pause(turn, guest, command.who(), command.why()));
            case OperatorCommand.ResumeReplication _ -> onGuest(turn, command, guest -> ReplicationCommands.resume(turn, guest));
            case OperatorCommand.DropDivergent drop ->
                onGuest(turn, command, guest -> ReplicationCommands.drop(turn, guest, drop, command.who(), command.why()));
            case OperatorCommand.Switchover move -> onGuest(turn, command, guest -> switchover(turn, guest, move));
            case OperatorCommand.CancelMove _ -> onGuest(turn, command, guest -> Migrations.cancel(turn, guest, command.who()));
        }
    }

    /** @param verb decides for a known guest, and says in a sentence what will happen, or refuses */
    private static void onGuest(Turn turn, OperatorCommand command, Function<GuestState, Answer> verb) {
        String name = command.request().target();
        GuestState guest = turn.state().guests().get(name);
        Answer answer = guest == null
                ? Answer.no(Reason.of(
                        "no-such-guest",
                        "no guest '%s'; the guests are %s",
                        name,
                        turn.state().guests().keySet()))
                : verb.apply(guest);
        answer(turn, command, answer);
    }

    private static void onNode(Turn turn, OperatorCommand command, Function<NodeState, Answer> verb) {
        String name = command.request().target();
        answer(turn, command, turn.state().isNode(name)
                ? verb.apply(turn.state().node(name))
                : Answer.no(Answer.noNode(turn.state(), name)));
    }

    private static void answer(Turn turn, OperatorCommand command, Answer answer) {
        answer.give(turn, command.id(), command.request().target());
    }

    private static Answer remove(Turn turn, GuestState guest, boolean leaveRunning) {
        if (!guest.removing()) {
            turn.decide(Rule.OPERATOR, new GuestEvent.GuestRemoving(guest.name(), leaveRunning));
        }
        Reason removed = leaveRunning
                ? Reason.of(
                        "guest-left-running",
                        "%s is left as it is, and forgotten once nothing can run it; its volumes stay",
                        guest.name())
                : Reason.of("guest-removed", "%s is stopped and forgotten; its volumes stay", guest.name());
        return Answer.yes(Dependents.named(turn.state(), guest.name(), removed));
    }

    private static Answer start(Turn turn, GuestState guest) {
        if (guest.phase() instanceof GuestPhase.Errored errored) {
            return Answer.no(
                    Reason.of("clear-first", "%s is in error (%s); clear it first", guest.name(), errored.reason()));
        }
        boolean failedUnseen = guest.requested() == RequestedState.IGNORED
                && guest.phase() instanceof GuestPhase.Running running
                && !running.answering()
                && guest.supervised().alive() == null
                && guest.supervised().maintenance() == null;
        turn.decide(Rule.OPERATOR, new GuestEvent.GuestRequested(guest.name(), RequestedState.STARTED));
        if (failedUnseen) {
            stopAgain(turn, guest, true, Reason.of("silent-while-ignored", "it did not answer while it was ignored"));
        }
        return Answer.yes(Reason.of(
                "start-requested",
                "starting %s%s",
                guest.name(),
                turn.state().plans().stop() == null
                        ? ""
                        : Reason.of("start-held", "; the whole cluster is stopped until 'cluster start'"))
                .formerly("%s is wanted started%s"));
    }

    private static Answer stop(Turn turn, GuestState guest) {
        turn.decide(Rule.OPERATOR, new GuestEvent.GuestRequested(guest.name(), RequestedState.STOPPED));
        return Answer.yes(Dependents.named(turn.state(), guest.name(), Reason.of("stop-requested", "stopping %s", guest.name())
                .formerly("%s is wanted stopped")));
    }

    private static Answer disable(Turn turn, GuestState guest) {
        turn.decide(Rule.OPERATOR, new GuestEvent.GuestRequested(guest.name(), RequestedState.DISABLED));
        clearError(turn, guest);
        return Answer.yes(Dependents.named(turn.state(), guest.name(), Reason.of("guest-disabled", "guest %s is disabled: it stops, and stays where it is", guest.name())
                .formerly("%s is disabled")));
    }

    private static Answer ignore(Turn turn, GuestState guest) {
        turn.decide(Rule.OPERATOR, new GuestEvent.GuestRequested(guest.name(), RequestedState.IGNORED));
        return Answer.yes(Reason.of("guest-ignored", "guest %s is ignored: it is left as it is, and is neither restarted nor failed over", guest.name())
                .formerly("%s is left as it is; nothing is decided about it"));
    }

    /** What did not end when it was told to is told once more. */
    public static void clearError(Turn turn, GuestState guest) {
        if (guest.phase() instanceof GuestPhase.Errored) {
            turn.decide(Rule.OPERATOR, new GuestEvent.ErrorCleared(guest.name()));
            stopAgain(turn, guest, false, Reason.of("error-cleared-stop", "its error is cleared"));
        }
    }

    private static void stopAgain(Turn turn, GuestState guest, boolean failing, Reason why) {
        for (Runner runner : guest.runners()) {
            turn.decide(Rule.OPERATOR, why, text -> GuestEvent.StopGuest.of(guest.name(), runner, failing, text));
        }
    }

    private static Answer clear(Turn turn, GuestState guest) {
        if (!(guest.phase() instanceof GuestPhase.Errored) && guest.supervised().keepsRestarting(turn.state().clock().now())) {
            turn.decide(Rule.OPERATOR, new SupervisionEvent.RestartsForgotten(guest.name()));
            return Answer.yes(Reason.of("restarts-forgotten", "cleared the count of restarts of %s", guest.name())
                    .formerly("%s's restarts are forgotten"));
        }
        if (!(guest.phase() instanceof GuestPhase.Errored)) {
            return Answer.no(Reason.of("not-in-error", "%s is not in error", guest.name()));
        }
        clearError(turn, guest);
        return Answer.yes(Reason.of("error-cleared", "cleared the error of %s", guest.name())
                .formerly("%s's error is cleared"));
    }

    private static Answer acceptLoss(Turn turn, GuestState guest) {
        if (guest.waiting() == null && !LastCopies.isStranded(turn.state(), guest)) {
            return Answer.no(Reason.of("not-waiting", "%s does not wait for anything", guest.name()));
        }
        turn.decide(Rule.OPERATOR, new GuestEvent.LossAccepted(guest.name()));
        return Answer.yes(Reason.of("loss-accepted", "accepted the loss of the newest data of %s. It starts from the best copy that is left", guest.name())
                .formerly("the loss of %s's newest data is accepted"));
    }

    private static Answer switchover(Turn turn, GuestState guest, OperatorCommand.Switchover asked) {
        String to = asked.to();
        if (guest.requested() == RequestedState.IGNORED) {
            return Answer.no(Reason.of("start-first", "%s is ignored; request that it is started first", guest.name()));
        }
        if (guest.phase() instanceof GuestPhase.Idle && !guest.isWanted() && !guest.removing() && to != null) {
            return goesThereWhenStarted(turn, guest, to);
        }
        if (!(guest.phase() instanceof GuestPhase.Running running)) {
            return Answer.no(Reason.of("not-running", "%s is not running", guest.name()));
        }
        if (guest.move() != null) {
            return Answer.no(Reason.of("already-moving", "%s is moving already", guest.name()));
        }
        ClusterState state = turn.state();
        Reason obstacle = obstacleToMoving(state, guest, running);
        if (obstacle != null) {
            return Answer.no(obstacle);
        }
        if (to == null) {
            if (Candidates.of(state, guest, running.runner().node()).best() == null) {
                return Answer.no(Reason.of(
                        "no-node-for-guest",
                        "no node can take %s: %s",
                        guest.name(),
                        Reason.join(
                                "; ",
                                Candidates.of(state, guest, running.runner().node())
                                        .refused())));
            }
        } else {
            Reason refusal = to.equals(running.runner().node())
                    ? Reason.of("already-there", "%s runs on %s already", guest.name(), to)
                    : Candidates.refusalOf(state, guest, to);
            if (refusal != null) {
                return Answer.no(refusal);
            }
            if (wouldGoBack(guest, running, to)) {
                return Answer.no(Reason.of(
                        "would-fail-back",
                        "%s prefers %s to %s and would go back at once; set nodes.failback=false first",
                        guest.name(),
                        running.runner().node(),
                        to));
            }
        }
        boolean isCold = asked.cold() && !asked.live();
        Optional<Reason> notLive = isCold
                ? Optional.empty()
                : Migrations.refusal(state, guest, running.runner())
                        .or(() -> asked.live() ? LiveMoves.refusal(state, guest, to) : Optional.empty());
        if (notLive.isPresent()) {
            return Answer.no(notLive.get());
        }
        turn.decide(Rule.OPERATOR, new GuestEvent.MoveBegun(
                guest.name(), new Move(Move.Purpose.SWITCHOVER, to, isCold, asked.bytesPerSecond(), null, asked.live())));
        return Answer.yes(Reason.of(
                "move-accepted", "moving %s%s", guest.name(), to == null ? "" : Reason.of("move-target", " to %s", to))
                .formerly("%s moves%s"));
    }

    private static boolean wouldGoBack(GuestState guest, GuestPhase.Running running, String to) {
        List<String> preferred = guest.spec().nodes().preferred();
        int here = preferred.indexOf(running.runner().node());
        int there = preferred.indexOf(to);
        return guest.spec().nodes().failback() && here >= 0 && (there < 0 || there > here);
    }

    /** A guest that is stopped has nothing to move but the place of its next start. */
    private static Answer goesThereWhenStarted(Turn turn, GuestState guest, String to) {
        boolean there = guest.hasNewestVolumeOn(to);
        Reason refusal = there
                ? Candidates.refusalToStay(turn.state(), guest, to)
                : guest.lastWriter() == null
                        ? Candidates.refusalOfNode(turn.state(), guest, to)
                        : Candidates.refusalOf(turn.state(), guest, to);
        if (refusal != null) {
            return Answer.no(refusal);
        }
        if (there) {
            turn.decide(
                    Rule.OPERATOR,
                    Reason.of("starts-in-place", "it is to start where it was"),
                    text -> new GuestEvent.MoveEnded(guest.name(), true, text));
        } else {
            turn.decide(Rule.OPERATOR, new GuestEvent.MoveBegun(guest.name(), new Move(Move.Purpose.SWITCHOVER, to)));
        }
        return Answer.yes(Reason.of("move-at-start", "guest %s goes to %s at its next start", guest.name(), to)
                .formerly("%s goes to %s when it is started"));
    }

    private static Reason obstacleToMoving(ClusterState state, GuestState guest, GuestPhase.Running running) {
        String node = running.runner().node();
        if (state.isHalted()) {
            return state.whyHalted();
        }
        return state.node(node).isLive() && guest.isWanted()
                ? null
                : Reason.of(
                        "owner-not-live",
                        "%s runs on %s, which is %s",
                        guest.name(),
                        node,
                        state.node(node).liveness().word());
    }

    private static Answer shutdown(Turn turn, NodeState node, ShutdownPolicy policy) {
        if (node.isLive() && policy != ShutdownPolicy.FREEZE) {
            LastCopies.renew(turn, node.name());
        }
        return NodeCommands.shutdown(turn, node, policy);
    }
}
