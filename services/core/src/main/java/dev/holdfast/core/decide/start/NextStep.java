package dev.holdfast.core.decide.start;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.mirror.Migrations;
import dev.holdfast.core.decide.order.GuestHolds;
import dev.holdfast.core.decide.order.GuestOrdering;
import dev.holdfast.core.decide.placement.Affinity;
import dev.holdfast.core.decide.placement.Candidates;
import dev.holdfast.core.decide.placement.GuestLinks;
import dev.holdfast.core.decide.placement.MachineHosting;
import dev.holdfast.core.decide.placement.StartOrders;
import dev.holdfast.core.decide.placement.Waits;
import dev.holdfast.core.decide.storage.Branches;
import dev.holdfast.core.decide.storage.Leftovers;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.plan.Move;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The next step of one guest towards what its owner wants, by the present state alone. Only guests on the {@link Agenda} are asked. */
public final class NextStep {

    /** Log time that a guest runs before it goes back to a preferred node. */
    private static final Duration BEFORE_FAILBACK = Duration.ofSeconds(60);

    private static final Reason NOT_WANTED =
            Reason.of("not-wanted", "the guest is no longer requested to run").formerly("it is not wanted any more");

    private NextStep() {}

    /** Takes one step. False if there is none to take now. */
    public static boolean take(Turn turn, GuestState guest) {
        if (guest.openMigration().isPresent()) {
            return Migrations.step(turn, guest)
                    || guest.isWanted() && guest.phase() instanceof GuestPhase.Running damaged && DamageRules.leave(turn, guest, damaged.runner())
                    || !guest.isWanted() && guest.phase() instanceof GuestPhase.Running running && whenRunning(turn, guest, running);
        }
        return GuestMaintenance.expire(turn, guest) || switch (guest.phase()) {
            case GuestPhase.Idle idle -> whenIdle(turn, guest);
            case GuestPhase.Promoting p -> voidIfFound(turn, guest, p.node()) || voidUnlessActing(turn, guest, p);
            case GuestPhase.Promoted p -> whenPromoted(turn, guest, p);
            case GuestPhase.Handing handing -> voidIfFound(turn, guest, handing.target())
                    || whenHanding(turn, guest, handing);
            case GuestPhase.Running running -> whenRunning(turn, guest, running);
            case GuestPhase.Starting _, GuestPhase.Stopping _ -> false;
            case GuestPhase.Errored errored -> forgetIfRemoving(turn, guest) || ErrorRetries.take(turn, guest, errored);
        };
    }

    private static boolean forgetIfRemoving(Turn turn, GuestState guest) {
        boolean mayBeForgotten = guest.removing() && guest.runners().isEmpty() && !turn.state().isNamedAsRunning(guest.name());
        if (!mayBeForgotten) {
            return false;
        }
        turn.decide(Rule.OPERATOR, new GuestEvent.GuestRemoved(guest.name()));
        return true;
    }

    private static boolean whenIdle(Turn turn, GuestState guest) {
        if (!guest.isWanted()) {
            return forgetIfRemoving(turn, guest);
        }
        Reason blocker = blockerOf(turn.state(), guest);
        blocker = blocker != null ? blocker : GuestHolds.ofStart(turn.state(), guest);
        return blocker == null ? Starts.begin(turn, guest) : Waits.waits(turn, guest, blocker, List.of());
    }

    /** Why nothing may be started now, whatever the candidates; null if something may. */
    static Reason blockerOf(ClusterState state, GuestState guest) {
        if (state.isHalted()) {
            return state.whyHalted();
        }
        if (!guest.runners().isEmpty()) {
            return Reason.of(
                    "may-still-run",
                    "it may still run on %s",
                    guest.runners().stream().map(Runner::toString).toList());
        }
        if (state.storage().renames().containsKey(guest.name())) {
            return Reason.of("being-renamed", "it is being renamed");
        }
        return guest.attempts().since().hasPassed(guest.attempts().backOff(), state)
                ? null
                : Reason.of(
                        "back-off",
                        "failure %s, next attempt after %s ms of log time",
                        guest.attempts().failures(),
                        guest.attempts().backOff().toMillis());
    }

    /** A runner turned up that the log did not know: the volume being handed over or promoted is not the newest. */
    private static boolean voidIfFound(Turn turn, GuestState guest, String node) {
        return !guest.runners().isEmpty()
                && isVoid(
                        turn,
                        guest,
                        node,
                        Reason.of(
                                "may-still-run",
                                "it may still run on %s",
                                guest.runners().getFirst()));
    }

    private static boolean voidUnlessActing(Turn turn, GuestState guest, GuestPhase.Promoting promoting) {
        return !turn.state().node(promoting.node()).isActing(promoting.incarnation())
                && isVoid(
                        turn,
                        guest,
                        promoting.node(),
                        Reason.of("promoter-gone", "%s is not the node any more that was asked", promoting.node()));
    }

    private static boolean isVoid(Turn turn, GuestState guest, String node, Reason reason) {
        turn.decide(Rule.R11_PROMOTION, reason, text -> new GuestEvent.AttemptVoid(guest.name(), node, text));
        return true;
    }

    private static boolean whenPromoted(Turn turn, GuestState guest, GuestPhase.Promoted promoted) {
        NodeState node = turn.state().node(promoted.node());
        Reason blocker = !node.isActing(promoted.incarnation())
                ? Reason.of("promoted-node-gone", "%s is another incarnation now", promoted.node())
                : node.poolTrouble() != null
                        ? Reason.of("pool-unfit", "%s's %s", promoted.node(), node.poolTrouble())
                        : blockerOf(turn.state(), guest);
        if (blocker != null || !guest.isWanted()) {
            return isVoid(turn, guest, promoted.node(), blocker != null ? blocker : NOT_WANTED);
        }
        Reason awaited = GuestOrdering.awaited(turn.state(), guest);
        boolean hasWaited = awaited != null || guest.plan().waitsSince() != null;
        if (turn.state().plans().stop() != null || hasWaited && isOutdated(turn.state(), guest, node)) {
            return isVoid(
                    turn,
                    guest,
                    promoted.node(),
                    Reason.of("promotion-outdated", "things have changed before its start"));
        }
        if (awaited != null) {
            return Waits.waits(turn, guest, awaited, List.of());
        }
        StartOrders.order(turn, guest, new Runner(promoted.node(), promoted.incarnation(), promoted.epoch()), false);
        return true;
    }

    /** While a promoted guest waited for others, its node was closed or taken, or the one with its newest data came back. */
    private static boolean isOutdated(ClusterState state, GuestState guest, NodeState node) {
        String writer = guest.lastWriter().node();
        return node.closed() != null
                || state.hasRules(RulesVersion.V4) && Affinity.refusalByApart(state, guest, node.name()) != null
                || guest.move() == null && !writer.equals(node.name()) && guest.hasNewestVolumeOn(writer) && state.node(writer).isLive()
                        && !guest.asideAsked().containsKey(writer) && !guest.isDamagedOn(writer)
                        && !(guest.volumes().mirrorTried() && guest.isMirroredOn(node.name()));
    }

    private static boolean whenHanding(Turn turn, GuestState guest, GuestPhase.Handing handing) {
        ClusterState state = turn.state();
        if (!state.node(handing.source()).isActing(handing.sourceIncarnation())) {
            return isVoid(
                    turn,
                    guest,
                    handing.source(),
                    Reason.of("source-cannot-send", "%s cannot send the last increment", handing.source()));
        }
        if (!state.node(handing.target()).isActing(handing.targetIncarnation())) {
            return isVoid(
                    turn,
                    guest,
                    handing.target(),
                    Reason.of("target-cannot-receive", "%s cannot receive the last increment", handing.target()));
        }
        NodeState target = state.node(handing.target());
        if (target.poolTrouble() != null) {
            return isVoid(
                    turn,
                    guest,
                    handing.target(),
                    Reason.of("pool-unfit", "%s's %s", handing.target(), target.poolTrouble()));
        }
        if (!guest.isWanted()) {
            return isVoid(turn, guest, handing.target(), NOT_WANTED);
        }
        Snapshot last = guest.finalSnapshot();
        Snapshot held = guest.replicas().get(handing.target());
        boolean arrived = last != null && held != null && held.id().equals(last.id());
        if (!arrived || blockerOf(state, guest) != null) {
            return false;
        }
        turn.decide(Rule.PLACEMENT, new GuestEvent.PromoteReplica(
                guest.name(), state.epochs() + 1, handing.target(), handing.targetIncarnation(), last,
                Duration.ZERO));
        return true;
    }

    private static boolean whenRunning(Turn turn, GuestState guest, GuestPhase.Running running) {
        Runner runner = running.runner();
        if (guest.requested() == RequestedState.IGNORED) {
            return false;
        }
        if (!guest.isWanted()) {
            return stopInOrder(
                    turn,
                    guest,
                    runner,
                    guest.removing()
                            ? Reason.of("removal", "it is being removed")
                            : Reason.of(
                                    "requested-state",
                                    "it is wanted %s",
                                    guest.requested().name().toLowerCase(java.util.Locale.ROOT)));
        }
        NodeState node = turn.state().node(runner.node());
        if (!node.isLive()) {
            return false;
        }
        if (node.shutdown() == ShutdownPolicy.FREEZE) {
            return stopInOrder(
                    turn,
                    guest,
                    runner,
                    Reason.of("node-shutdown", "%s is being shut down, and comes back with it", runner.node()));
        }
        Reason hold = GuestHolds.ofRun(turn.state(), guest);
        if (hold != null) {
            return stopInOrder(turn, guest, runner, hold);
        }
        if (DamageRules.leave(turn, guest, runner)) {
            return true;
        }
        if (guest.move() != null) {
            return leave(turn, guest, runner);
        }
        if (node.givesGuestsAway()) {
            return drain(turn, guest, runner, node);
        }
        if (turn.state().isHeld()) {
            return Leftovers.setAside(turn, guest, runner);
        }
        return Leftovers.setAside(turn, guest, runner)
                || GuestLinks.leave(turn, guest, runner)
                || Pools.leave(turn, guest, running)
                || Branches.drop(turn, guest)
                || failBack(turn, guest, running);
    }

    private static boolean stopInOrder(Turn turn, GuestState guest, Runner runner, Reason reason) {
        return !GuestOrdering.awaitsSuccessor(turn.state(), guest) && stop(turn, guest, runner, reason);
    }

    private static boolean stop(Turn turn, GuestState guest, Runner runner, Reason reason) {
        turn.decide(Rule.OPERATOR, reason, text -> GuestEvent.StopGuest.of(guest.name(), runner, false, text));
        return true;
    }

    /** A move begins with the stop, and only if somewhere can take the guest. */
    private static boolean leave(Turn turn, GuestState guest, Runner runner) {
        Move move = guest.move();
        String target = move.to() != null ? move.to() : Candidates.of(turn.state(), guest, runner.node()).best();
        Reason refusal = target == null
                ? Reason.of("no-candidate", "no node can take it")
                : Candidates.refusalOf(turn.state(), guest, target);
        if (refusal != null || turn.state().isHalted()) {
            turn.decide(
                    Rule.PLACEMENT,
                    refusal != null
                            ? refusal
                            : Reason.of("halted", "the cluster is frozen or has no quorum")
                                    .formerly("nothing is decided at present"),
                    text -> new GuestEvent.MoveEnded(guest.name(), false, text));
            return true;
        }
        if (MachineHosting.mayLoseItsRoom(turn.state(), guest, target)) {
            return false;
        }
        Reason cause = move.cause() != null
                ? Reason.of("move-cause", "%s", move.cause())
                : GuestLinks.refusal(guest.spec(), turn.state().node(runner.node()));
        if (guest.mirror() != null && Leftovers.setAside(turn, guest, runner)) {
            return true;
        }
        if (Migrations.isPossible(turn.state(), guest, runner)) {
            return Migrations.begin(turn, guest, runner, target);
        }
        if (move.onlyLive() && turn.state().hasRules(RulesVersion.V4)) {
            turn.decide(
                    Rule.PLACEMENT,
                    Reason.of("not-live-any-more", "it cannot migrate live now"),
                    text -> new GuestEvent.MoveEnded(guest.name(), false, text));
            return true;
        }
        if (guest.surplus().containsKey(target) && guest.mayRunOn(target)) {
            return false;
        }
        return stop(turn, guest, runner, cause == null ? move.purpose().to(target) : Move.switchover(target, cause));
    }

    private static boolean drain(Turn turn, GuestState guest, Runner runner, NodeState node) {
        if (turn.state().isHalted()) {
            return false;
        }
        Candidates candidates = Candidates.of(turn.state(), guest, runner.node());
        if (candidates.best() == null && node.shutdown() == ShutdownPolicy.FAILOVER) {
            return stop(
                    turn,
                    guest,
                    runner,
                    Reason.of(
                            "shutdown-without-target",
                            "%s is being shut down and no node can take the guest",
                            runner.node()));
        }
        if (candidates.best() == null && turn.state().plans().isLosingPower(node)) {
            return stop(
                    turn,
                    guest,
                    runner,
                    Reason.of(
                            "battery-empty",
                            "the UPS of %s is nearly empty and no node can take the guest",
                            runner.node()));
        }
        if (candidates.best() == null) {
            return Waits.waits(
                    turn,
                    guest,
                    Reason.of(
                            "drain-without-target",
                            "%s is %s and no node can take the guest",
                            runner.node(),
                            node.closed()),
                    candidates.refused());
        }
        Optional<Reason> failed = Migrations.failure(turn.state(), guest, runner);
        if (failed.isPresent()) {
            return Leftovers.setAside(turn, guest, runner) || Waits.waits(turn, guest, failed.get(), List.of());
        }
        turn.decide(Rule.OPERATOR, new GuestEvent.MoveBegun(guest.name(), new Move(Move.Purpose.DRAIN, null)));
        return true;
    }

    /**
     * Back to a node its owner prefers, once that is a target again. Only after it ran well for a while, and not to where
     * it failed before: each attempt costs an outage.
     */
    private static boolean failBack(Turn turn, GuestState guest, GuestPhase.Running running) {
        ClusterState state = turn.state();
        boolean settled = guest.spec().nodes().failback()
                && running.answering()
                && guest.supervised().maintenance() == null
                && !state.isHalted()
                && running.since().hasPassed(BEFORE_FAILBACK, state);
        String home = settled ? Candidates.preferredTo(state, guest, running.runner()) : null;
        if (home == null) {
            return false;
        }
        turn.decide(Rule.PLACEMENT, new GuestEvent.MoveBegun(
                guest.name(), new Move(Move.Purpose.FAILBACK, home, false, 0, null, Migrations.goesOnlyLive(state, guest))));
        return true;
    }
}
