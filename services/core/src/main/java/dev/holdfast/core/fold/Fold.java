package dev.holdfast.core.fold;

import dev.holdfast.core.event.AttentionEvent;
import dev.holdfast.core.event.ClusterEvent;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.FenceEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.NodeEvent;
import dev.holdfast.core.event.PlanEvent;
import dev.holdfast.core.event.RoleEvent;
import dev.holdfast.core.event.WatchdogEvent;
import dev.holdfast.core.message.ClusterSettings;
import dev.holdfast.core.message.Heartbeat;
import dev.holdfast.core.message.Lapsed;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.GuestlessVoter;
import dev.holdfast.core.node.NonVoter;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.ColdStart;
import dev.holdfast.core.state.Frozen;
import dev.holdfast.core.state.GuestEdit;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.LastHeard;
import dev.holdfast.core.state.Liveness;
import dev.holdfast.core.state.LogTimer;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Outage;
import dev.holdfast.core.state.Replaced;
import dev.holdfast.core.volume.LastWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The only way in which hard state changes: one event applied to it. Sees no clock and takes no decision. */
public final class Fold {

    private Fold() {}

    /**
     * The state after the event.
     *
     * @throws IllegalStateException if the event cannot have happened in that state: the log or the code is
     *     wrong, and going on would be worse than stopping
     */
    public static ClusterState apply(ClusterState state, Event event) {
        return switch (event) {
            case ClusterEvent cluster -> applyCluster(state, cluster);
            case NodeEvent node -> FenceFold.after(applyNode(state, node), node);
            case GuestEvent guest -> GuestFold.apply(state, guest);
        };
    }

    private static ClusterState applyCluster(ClusterState state, ClusterEvent event) {
        return switch (event) {
            case ClusterEvent.SettingsApplied applied ->
                FenceFold.afterSettings(withGuestless(withoutRemoved(state, applied.settings()).withSettings(applied.settings())));
            case ClusterEvent.SettingsRefused refused -> state;
            case ClusterEvent.RulesRaised raised -> state.withRules(raised.version());
            case ClusterEvent.TakenOver taken -> state.withEpoch(taken.epochs());
            case ClusterEvent.ClusterFrozen frozen ->
                edited(state, state.guests().values(), guest -> guest.mirror() != null, MirrorFold::doubt)
                        .withFrozen(new Frozen(frozen.reason(), LogTimer.startingAfter(state.logOffset())));
            case ClusterEvent.ClusterThawed thawed -> state.withFrozen(null);
            case ClusterEvent.DecisionsSuspended suspended -> state.withSuspended(true);
            case ClusterEvent.DecisionsResumed resumed -> state.withSuspended(false);
            case ClusterEvent.ColdStartNoticed noticed ->
                state.withColdStart(new ColdStart(
                        true, state.coldStart().returned(), state.coldStart().since()));
            case ClusterEvent.ColdStartEnded ended -> state.withColdStart(null);
            case ClusterEvent.RecordRefused _, ClusterEvent.IsoOrdered _ -> state;
            case ClusterEvent.CommandAnswered answered -> state.withAnswered(remembering(state, answered.commandId()));
            case PlanEvent plan -> PlanFold.apply(state, plan);
            case AttentionEvent attention -> AttentionFold.apply(state, attention);
        };
    }

    /** What is on the disk of a node that is none any more counts for nothing. The node's own past stays known. */
    private static ClusterState withoutRemoved(ClusterState state, ClusterSettings next) {
        ClusterState left = state;
        if (state.settings() != null) {
            for (NonVoter before : state.settings().nonVoters()) {
                if (next.nonVoter(before.name()).isEmpty()) {
                    left = GuestFold.withoutCopiesOn(left, before.name());
                }
            }
        }
        return left;
    }

    private static ClusterState withGuestless(ClusterState state) {
        List<String> names = GuestlessVoter.names(state.settings().guestless());
        return edited(state, state.guests().values(), guest -> !guest.guestless().equals(names), edit -> edit.guestless = names);
    }

    private static List<String> remembering(ClusterState state, String id) {
        List<String> ids = new ArrayList<>(state.answered());
        ids.add(id);
        return ids.subList(Math.max(0, ids.size() - ClusterState.ANSWERED_KEPT), ids.size());
    }

    private static ClusterState applyNode(ClusterState state, NodeEvent event) {
        NodeState node = state.node(event.node());
        return switch (event) {
            case NodeEvent.NodeJoined joined ->
                writersEnded(outageBegins(state, node), node, joined.beat()).withNode(node.reborn(joined.beat(), joined.offset()));
            case NodeEvent.NodeLapsed lapsed -> {
                Liveness next = lapsed.reason() == Lapsed.Reason.STOPPED ? Liveness.STOPPED : Liveness.LAPSED;
                yield outageBegins(state, node).withNode(node.with(next));
            }
            case NodeEvent.NodeSuspected suspected ->
                suspectedGuests(outageBegins(state, node), node).withNode(node.with(Liveness.SUSPECT));
            case NodeEvent.SuspicionCleared cleared ->
                outageCancelled(state, node).withNode(node.with(Liveness.LIVE).withPromisesEnded(false, false));
            case NodeEvent.PromisesEnded ended -> state.withNode(node.withPromisesEnded(true, ended.byHand()));
            case NodeEvent.PromisesRestored _ -> state.withNode(node.withPromisesEnded(false, false));
            case NodeEvent.StabilityChanged changed -> (changed.unstable() ? triedAgain(state, node) : drainWaitsOver(state, node))
                    .withNode(node.withUnstable(changed.unstable()));
            case NodeEvent.NodeFenced fenced ->
                fencedGuests(outageBegins(state, node), node, fenced.storedText()).withNode(node.with(Liveness.FENCED));
            case NodeEvent.NodeDraining draining -> triedAgain(state, node).withNode(node.withDraining());
            case NodeEvent.MaintenanceBegun begun -> triedAgain(state, node).withNode(node.withMaintenance(true));
            case NodeEvent.MaintenanceEnded ended -> drainWaitsOver(state, node).withNode(node.withMaintenance(false));
            case NodeEvent.NodeShuttingDown leaving -> state.withNode(node.withShutdown(leaving.policy()));
            case NodeEvent.PoolChanged changed ->
                poolWaitsOver(state, changed).withNode(node.withPool(changed.verdict()));
            case NodeEvent.NodeReplaced replaced -> GuestFold.withoutCopiesOn(state, node.name())
                    .withNode(node.withReplaced(new Replaced(replaced.machine(), replaced.boot())));
            case NodeEvent.BeatRefused refused -> state.withNode(node.withRefused(refused.incarnation()));
            case NodeEvent.NodeChecked checked -> state.withNode(node.withReadiness(checked.readiness()));
            case NodeEvent.ImpersonationRejected rejected -> state;
            case FenceEvent power -> FenceFold.apply(state, power);
            case RoleEvent role -> RoleFold.apply(state, role);
            case WatchdogEvent watchdog -> WatchdogFold.apply(state, watchdog);
        };
    }

    /** Keeps until when an incarnation that is succeeded was heard, for the loss of its guests. */
    private static ClusterState writersEnded(ClusterState state, NodeState node, Heartbeat successor) {
        if (node.isDisarmed() || node.liveness() == Liveness.FENCED) {
            // Rule D5: its guests may have run long after that beat. A fence has already kept what is known.
            return state;
        }
        Predicate<GuestState> ends = guest -> guest.lastWriter() instanceof LastWriter writer
                && writer.node().equals(node.name())
                && writer.incarnation().equals(node.incarnation())
                && writer.lastSentAt() == null;
        return edited(state, state.guests().values(), ends,
                edit -> edit.lastWriter = edit.lastWriter.endedAt(LastHeard.before(state, node, successor)));
    }

    private static ClusterState outageBegins(ClusterState state, NodeState node) {
        return edited(state, state.guestsOn(node.name()),
                guest -> guest.isWanted() && guest.outage() == null && !guest.isPassiveOn(node.name()),
                edit -> edit.outage = Outage.beginning(sinceLastBeat(node)));
    }

    private static ClusterState triedAgain(ClusterState state, NodeState node) {
        return edited(state, state.guestsOn(node.name()), guest -> guest.migration() != null, MirrorFold::forgetFailure);
    }

    /** Its guests need not leave any more. Release 0.3 knew that once the node had reported its host. */
    private static ClusterState drainWaitsOver(ClusterState state, NodeState node) {
        Predicate<GuestState> waited = guest -> guest.waiting() != null
                && guest.phase() instanceof GuestPhase.Running
                && (state.hasRules(RulesVersion.V4) || state.plans().hosts().containsKey(node.name()));
        return edited(state, state.guestsOn(node.name()), waited, edit -> edit.waiting = null);
    }

    private static LogTimer sinceLastBeat(NodeState node) {
        Map<String, LogTimer.Quote> quotes = node.bases().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        entry -> new LogTimer.Quote(entry.getValue().witness(), entry.getValue().since())));
        return new LogTimer(node.lastOffset(), quotes);
    }

    private static ClusterState suspectedGuests(ClusterState state, NodeState node) {
        return edited(state, state.guestsOn(node.name()), guest -> guest.outage() != null,
                edit -> edit.outage = edit.outage.atSuspected(edit.outage.since().elapsed(state)));
    }

    private static ClusterState fencedGuests(ClusterState state, NodeState node, String proof) {
        return edited(state, state.guestsOn(node.name()), guest -> guest.outage() != null,
                edit -> edit.outage = edit.outage.atFenced(edit.outage.since().elapsed(state), proof));
    }

    /** A guest that ran there and could not leave need not wait for that any more. */
    private static ClusterState poolWaitsOver(ClusterState state, NodeEvent.PoolChanged changed) {
        boolean drivesAway = changed.to() != null && changed.to().drivesGuestsAway();
        Predicate<GuestState> waited = guest -> guest.waiting() != null
                && guest.phase() instanceof GuestPhase.Running running
                && running.runner().node().equals(changed.node());
        return drivesAway ? state : edited(state, state.guests().values(), waited, edit -> edit.waiting = null);
    }

    private static ClusterState outageCancelled(ClusterState state, NodeState node) {
        Predicate<GuestState> wellAfterAll = guest -> guest.outage() != null
                && guest.phase() instanceof GuestPhase.Running running
                && running.answering()
                && running.runner().node().equals(node.name());
        return edited(state, state.guests().values(), wellAfterAll, edit -> edit.outage = null);
    }

    static ClusterState edited(
            ClusterState state, Collection<GuestState> among, Predicate<GuestState> which, Consumer<GuestEdit> change) {
        ClusterState next = state;
        for (GuestState guest : among) {
            if (which.test(guest)) {
                next = next.withGuest(guest.edited(change));
            }
        }
        return next;
    }
}
