package dev.holdfast.core.decide.start;

import static dev.holdfast.core.state.Liveness.LAPSED;
import static dev.holdfast.core.state.Liveness.STOPPED;
import static dev.holdfast.core.state.Liveness.SUSPECT;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.mirror.MirrorRules;
import dev.holdfast.core.decide.order.GuestOrdering;
import dev.holdfast.core.decide.placement.Candidates;
import dev.holdfast.core.decide.placement.ReadinessRules;
import dev.holdfast.core.decide.placement.StartOrders;
import dev.holdfast.core.decide.placement.StorageFaults;
import dev.holdfast.core.decide.placement.Waits;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.node.ShutdownPolicy;
import dev.holdfast.core.plan.Move;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Discharged;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.volume.LastWriter;
import dev.holdfast.core.volume.Snapshot;
import java.util.List;

/**
 * Where a guest that may be started is started: on its last writer if that can be, since its volume is the newest
 * and nothing is lost; else from the freshest replica, if the loss is one that its owner accepts.
 */
public final class Starts {

    /** Attempts to send the last increment of a move before the move is given up. */
    static final int MOST_HAND_FAILURES = 3;

    private Starts() {}

    static boolean begin(Turn turn, GuestState guest) {
        LastWriter writer = guest.lastWriter();
        if (writer == null) {
            return beginNew(turn, guest);
        }
        ClusterState state = turn.state();
        NodeState node = state.node(writer.node());
        if (!guest.liveCopies().contains(node.name())) {
            return beginWithoutWriter(turn, guest, node);
        }
        if (guest.isDamagedOn(node.name()) && (state.coldStart() == null || guest.lossAccepted())) {
            return Promotions.begin(turn, guest);
        }
        if (guest.isDamagedOn(node.name())) {
            return Waits.waits(
                    turn,
                    guest,
                    Reason.of(
                            "damaged-in-cold-start",
                            "cold start: %s; newer copies may come back; or accept the loss",
                            StorageFaults.cause(guest, node.name())),
                    java.util.List.of());
        }
        boolean frozenWithIt = node.shutdown() == ShutdownPolicy.FREEZE
                && (node.isLive() || node.liveness() == SUSPECT)
                && !guest.lossAccepted();
        if (frozenWithIt) {
            return Waits.waits(
                    turn,
                    guest,
                    Reason.of(
                            "writer-shutting-down",
                            "its newest volume is on %s, which is being shut down and comes back with it",
                            node.name()),
                    java.util.List.of());
        }
        if (node.isLive()) {
            return beginWithLiveWriter(turn, guest, node);
        }
        boolean comesBackOrIsFenced = node.liveness() == SUSPECT || node.liveness() == LAPSED;
        if (comesBackOrIsFenced) {
            return Waits.waits(
                    turn,
                    guest,
                    Reason.of(
                            "writer-not-live",
                            "its newest volume is on %s, which is %s",
                            node.name(),
                            node.liveness().word()),
                    java.util.List.of());
        }
        boolean leftBehind = node.shutdown() == ShutdownPolicy.FAILOVER && guest.outage() != null;
        boolean awaited = node.liveness() == STOPPED && !leftBehind && !hasLastCopy(state, guest);
        if (awaited && !guest.lossAccepted()) {
            return Waits.waits(
                    turn,
                    guest,
                    Reason.of(
                            "writer-stopped",
                            "its newest volume is on %s, which was stopped; start the node, or accept the loss",
                            node.name()),
                    java.util.List.of());
        }
        // Also while it is only in question: the next beat of anyone who was there before answers it.
        boolean cold = state.coldStart() != null;
        if (cold && !guest.lossAccepted()) {
            return Waits.waits(
                    turn,
                    guest,
                    Reason.of(
                            "writer-awaited",
                            "cold start: its newest volume is on %s, which is awaited; or accept the loss",
                            node.name()),
                    java.util.List.of());
        }
        return Promotions.begin(turn, guest);
    }

    /** Whether the stop of the whole cluster has left all its data on the node that would be promoted. */
    private static boolean hasLastCopy(ClusterState state, GuestState guest) {
        String best = guest.plan().parked() ? Candidates.of(state, guest, null).best() : null;
        return best != null && (guest.isMirroredOn(best) || guest.plan().isFinal(guest.replicas().get(best), guest.finalSnapshot()));
    }

    /** The machine that wrote last was replaced: its volume does not come back, and nobody waits for it. */
    private static boolean beginWithoutWriter(Turn turn, GuestState guest, NodeState node) {
        boolean cold = turn.state().coldStart() != null;
        return cold && !guest.lossAccepted()
                ? Waits.waits(
                        turn,
                        guest,
                        Reason.of(
                                "writer-replaced",
                                "cold start: its newest volume was lost with the machine of %s, and newer copies may "
                                        + "come back; or accept the loss",
                                node.name()),
                        java.util.List.of())
                : Promotions.begin(turn, guest);
    }

    private static boolean beginNew(Turn turn, GuestState guest) {
        Candidates candidates = Candidates.forNewGuest(turn.state(), guest);
        if (candidates.best() == null) {
            return Waits.waits(turn, guest, Reason.of("no-candidate", "no node can take it"), candidates.refused());
        }
        return usedUp(guest)
                ? relocate(turn, guest, candidates)
                : start(turn, guest, turn.state().node(candidates.best()), true);
    }

    private static boolean start(Turn turn, GuestState guest, NodeState node, boolean newVolume) {
        Reason awaited = GuestOrdering.awaited(turn.state(), guest);
        if (awaited != null) {
            return Waits.waits(turn, guest, awaited, java.util.List.of());
        }
        StartOrders.order(turn, guest, new Runner(node.name(), node.incarnation(), turn.state().epochs() + 1), newVolume);
        return true;
    }

    private static boolean errored(Turn turn, GuestState guest) {
        turn.decide(
                Rule.RESTART_POLICY,
                Reason.of(
                        "restarts-used-up",
                        "failed %s times in a row, last on %s, and may not be relocated any more",
                        guest.attempts().failures(),
                        guest.attempts().tried()),
                text -> new GuestEvent.GuestErrored(guest.name(), text, null));
        return true;
    }

    static boolean usedUp(GuestState guest) {
        return guest.attempts().usedUp(guest.spec().restart());
    }

    private static boolean beginWithLiveWriter(Turn turn, GuestState guest, NodeState writer) {
        if (isBeingSetAside(guest, writer) && !guest.lossAccepted()) {
            return Waits.waits(
                    turn,
                    guest,
                    Reason.of(
                            "disk-went-back",
                            "the disk of %s went back: its volume there is older than a copy elsewhere, and is set "
                                    + "aside before that is promoted",
                            writer.name()),
                    java.util.List.of());
        }
        if (isBeingSetAside(guest, writer)) {
            return Promotions.begin(turn, guest);
        }
        if (usedUp(guest)) {
            return doesNotStart(turn, guest, writer);
        }
        if (guest.move() != null) {
            return hand(turn, guest, writer);
        }
        boolean mustLeave = Candidates.refusalToStay(turn.state(), guest, writer.name()) != null;
        if (mustLeave) {
            boolean byPeople = writer.closed() != null || !StorageFaults.isFaulted(writer);
            turn.decide(byPeople ? Rule.PLACEMENT : Rule.POOL, new GuestEvent.MoveBegun(
                    guest.name(), new Move(byPeople ? Move.Purpose.DRAIN : Move.Purpose.EVACUATION, null)));
            return true;
        }
        return Pools.leaveStanding(turn, guest, writer)
                || ReadinessRules.leave(turn, guest, writer)
                || MirrorRules.restartsThere(turn, guest, writer)
                || start(turn, guest, writer, false);
    }

    /** Of the last writer's own volume that is asked for one reason alone: it is older than a copy elsewhere. */
    private static boolean isBeingSetAside(GuestState guest, NodeState writer) {
        String asked = guest.asideAsked().get(writer.name());
        return asked != null && asked.startsWith(writer.incarnation() + "/");
    }

    /** Its restarts are used up. If it was sent to where it does not start, it stays; if it was there before, it leaves. */
    private static boolean doesNotStart(Turn turn, GuestState guest, NodeState writer) {
        Move move = guest.move();
        boolean mayStay = Candidates.refusalToStay(turn.state(), guest, writer.name()) == null;
        boolean wasSent = move != null
                && (move.purpose() == Move.Purpose.SWITCHOVER
                        || move.purpose() == Move.Purpose.FAILBACK
                        || move.purpose() == Move.Purpose.EVACUATION && mayStay);
        if (wasSent) {
            turn.decide(
                    Rule.RESTART_POLICY,
                    Reason.of(
                            "failed-at-target",
                            "it failed %s times in a row",
                            guest.attempts().failures()),
                    text -> new GuestEvent.MoveEnded(guest.name(), false, text));
            return true;
        }
        return relocate(turn, guest, Candidates.of(turn.state(), guest, writer.name()));
    }

    /** To one it was not tried on; once it was on all of several, to the best of them, as long as relocations are left. */
    static boolean relocate(Turn turn, GuestState guest, Candidates candidates) {
        String best = candidates.best();
        boolean allowed = guest.attempts().mayRelocate(guest.spec().restart());
        boolean hasNoOther = best == null
                || candidates.ranked().size() == 1 && guest.attempts().tried().contains(best);
        if (!allowed || hasNoOther) {
            return errored(turn, guest);
        }
        turn.decide(Rule.RESTART_POLICY, new GuestEvent.MoveBegun(
                guest.name(), new Move(Move.Purpose.RELOCATION, best)));
        return true;
    }

    /** The guest stands still on its live last writer: send the last increment to where it is to go. */
    private static boolean hand(Turn turn, GuestState guest, NodeState writer) {
        Candidates candidates = Candidates.of(turn.state(), guest, writer.name());
        Move move = guest.move();
        // Whoever leaves a pool goes wherever it can.
        boolean anywhere = move.to() == null || move.purpose() == Move.Purpose.EVACUATION;
        String target = move.to() != null && candidates.ranked().contains(move.to()) ? move.to()
                : anywhere ? candidates.best() : null;
        boolean mayStay = Candidates.refusalToStay(turn.state(), guest, writer.name()) == null;
        boolean hasToGo = StorageFaults.drivesAway(writer) && move.purpose() == Move.Purpose.EVACUATION
                || guest.handFailures() >= MOST_HAND_FAILURES && (!mayStay || move.purpose() == Move.Purpose.RELOCATION);
        if (hasToGo && MirrorRules.takesOver(turn, guest, writer)) {
            return true;
        }
        boolean outOfReach = guest.handFailures() >= MOST_HAND_FAILURES && StorageFaults.isFaulted(writer);
        if (outOfReach) {
            return Promotions.begin(turn, guest);
        }
        if (target == null && !mayStay) {
            return Waits.waits(
                    turn,
                    guest,
                    Reason.of("must-leave", "it must leave %s and no node can take it", writer.name()),
                    candidates.refused());
        }
        if (target == null || guest.handFailures() >= MOST_HAND_FAILURES && mayStay) {
            turn.decide(
                    Rule.PLACEMENT,
                    target == null
                            ? Reason.of("no-candidate", "no node can take it")
                            : Reason.of(
                                    "last-transfer-failed",
                                    "%s attempts to send the last increment failed",
                                    guest.handFailures()),
                    text -> new GuestEvent.MoveEnded(guest.name(), false, text));
            return true;
        }
        // A promotion that came to nothing has raised the target's floor. Before rules 4, only a guest with rules got past that.
        boolean needsNewEpoch = guest.handFailures() > 0 && guest.liveCopies().contains(target)
                && (turn.state().hasRules(RulesVersion.V4)
                        || !(guest.spec().namedGuests().isEmpty() && turn.state().guestsNaming(guest.name()).isEmpty()));
        turn.decide(Rule.PLACEMENT, new GuestEvent.ReplicateFinal(
                guest.name(), needsNewEpoch ? turn.state().epochs() + 1 : newestEpochOn(turn.state(), writer, guest), writer.name(), writer.incarnation(), target,
                turn.state().node(target).incarnation()));
        return true;
    }

    /**
     * The node takes the last snapshot under the newest epoch it was told to start, be it that nothing ran under it: an
     * order under an older one could come from before that start. An earlier incarnation may have taken a snapshot under such an
     * epoch, and the next one must not be numbered below it. Release 0.3 counted those once the node had reported its readiness.
     */
    public static long newestEpochOn(ClusterState state, NodeState writer, GuestState guest) {
        boolean ofAllIncarnations = state.hasRules(RulesVersion.V4) || writer.readiness() != null;
        Snapshot last = guest.finalSnapshot();
        long taken = ofAllIncarnations && last != null && last.owner().equals(writer.name()) ? last.epoch() : 0;
        return guest.discharged().stream()
                .map(Discharged::runner)
                .filter(runner -> runner.node().equals(writer.name())
                        && (ofAllIncarnations || runner.incarnation().equals(writer.incarnation())))
                .mapToLong(Runner::epoch)
                .reduce(Math.max(taken, guest.lastWriter().epoch()), Math::max);
    }
}
