package dev.holdfast.core.fold;

import dev.holdfast.core.copy.Mirror;
import dev.holdfast.core.copy.PreviousCopy;
import dev.holdfast.core.copy.VolumeStatus;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.MirrorEvent;
import dev.holdfast.core.event.SupervisionEvent;
import dev.holdfast.core.event.VolumeEvent;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.PoolStanding;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.sorted.Sorted;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestEdit;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.state.Outage;
import dev.holdfast.core.volume.FoundBranch;
import dev.holdfast.core.volume.LastWriter;
import java.time.Duration;
import java.util.List;

/** What events do to a guest's {@link VolumeStatus}. */
final class VolumeFold {

    private VolumeFold() {}

    /** Called for every event of a guest, before {@link GuestFold} changes anything else. */
    static void apply(ClusterState state, GuestEdit edit, GuestEvent event) {
        if (!state.hasRules(RulesVersion.V4)) {
            return;
        }
        switch (event) {
            case GuestEvent.StartGuest start when start.incoming() == null -> keepSecondCopy(state, edit, start);
            case GuestEvent.StartConfirmed started -> started(edit, started.runner());
            case GuestEvent.RunnerDischarged end
            when isOfLastWriter(edit, end.runner()) ->
                edit.volumes = edit.volumes.withCrashed(end.ending() != GuestEvent.Ending.ASKED);
            case SupervisionEvent.GuestShutDown _ -> edit.volumes = edit.volumes.withCrashed(false);
            case GuestEvent.PromoteReplica order -> promoting(edit, order);
            case GuestEvent.VolumeSetAside done
            when !FoundBranch.isOfRestore(done.aside()) -> replaced(edit, done.node());
            case GuestEvent.LossAccepted _ -> edit.volumes = edit.volumes.withAccepted(null);
            case GuestEvent.DataTakenOver _ -> edit.volumes = edit.volumes.withEarlierOn(List.of());
            case GuestEvent.NeverStarted never -> replaced(edit, never.node());
            // A person may mend the volume of a guest in error. Its mirror lacks that.
            case GuestEvent.GuestErrored _
            when state.hasRules(RulesVersion.V5) -> edit.volumes = edit.volumes.withCrashed(false);
            // A person who asks for a start may have mended the volume.
            case GuestEvent.GuestRequested asked
            when edit.lastWriter != null && edit.runners.isEmpty() -> requested(state, edit, asked.state());
            case MirrorEvent.MirrorChanged changed
            when changed.mirror().stage() == Mirror.Stage.IN_SYNC -> edit.volumes = edit.volumes.withPrevious(null);
            default -> {}
        }
    }

    /** A stop mends nothing, and its last copy would take the damage to the replicas. */
    private static void requested(ClusterState state, GuestEdit edit, RequestedState wanted) {
        edit.volumes = edit.volumes.withCrashed(false);
        if (wanted == RequestedState.STARTED || !state.hasRules(RulesVersion.V5)) {
            edit.volumes = edit.volumes.withDamage(edit.lastWriter.node(), null);
        }
    }

    static ClusterState change(ClusterState state, GuestEdit edit, VolumeEvent event, Duration outage) {
        edit.waiting = null;
        switch (event) {
            case VolumeEvent.VolumeDamaged damage -> {
                edit.volumes = edit.volumes.withDamage(damage.node(), damage.reason());
                if (edit.lastWriter.node().equals(damage.node())) {
                    // The next attempt is on another node, so it need not wait.
                    edit.attempts = edit.attempts.started();
                }
            }
            case VolumeEvent.VolumeReturned back -> {
                edit.volumes = edit.volumes.withDamage(back.node(), null);
                edit.liveCopies.add(back.node());
            }
            case VolumeEvent.VolumeReinstated back -> {
                reinstate(state, edit, back, outage);
                return state.withEpoch(back.epoch());
            }
            case VolumeEvent.PreviousCopyDropped _ -> {
                // The next copy loses more than was accepted.
                edit.lossAccepted = false;
                edit.volumes = edit.volumes.withPrevious(null);
            }
        }
        return state;
    }

    /** The log forgets a removed guest, so any node may hold replicas under the name of a new one. */
    static void added(ClusterState state, GuestEdit edit) {
        if (state.hasRules(RulesVersion.V4) && state.settings() != null) {
            edit.volumes = edit.volumes.withEarlierOn(state.settings().nodes());
        }
    }

    /** A promotion that loses nothing does not bring back what an earlier run of the same outage has lost. */
    static Outage promoted(ClusterState state, Outage outage, Duration elapsed, GuestEvent.PromotionCompleted done) {
        boolean keepsLoss = state.hasRules(RulesVersion.V4)
                && Duration.ZERO.equals(done.dataLoss())
                && outage.promoted() != null
                && (outage.started() != null || outage.snapshot() == null);
        return outage.atPromoted(
                elapsed,
                keepsLoss ? outage.dataLoss() : done.dataLoss(),
                done.snapshot().toString());
    }

    /** The disk of that node is gone. */
    static void withoutNode(GuestEdit edit, String node) {
        PreviousCopy previous = edit.volumes.previous();
        edit.volumes = edit.volumes
                .withDamage(node, null)
                .withPrevious(previous != null && previous.node().equals(node) ? null : previous);
    }

    /** Rule M7: of the two copies of a mirrored run, the one that the next run does not use is kept. */
    private static void keepSecondCopy(ClusterState state, GuestEdit edit, GuestEvent.StartGuest start) {
        GuestState guest = state.guests().get(edit.name);
        Mirror mirror = guest.completeMirror().orElse(null);
        if (mirror == null) {
            return;
        }
        Runner next = new Runner(start.node(), start.incarnation(), start.epoch());
        Duration since = state.node(start.node()).sentAt();
        NodeState writer = state.node(guest.lastWriter().node());
        PreviousCopy previous = null;
        if (!mirror.node().equals(start.node())) {
            previous = new PreviousCopy(mirror.node(), mirror.epoch(), mirror, next, since, 0);
        } else if (guest.hasNewestVolumeOn(writer.name()) && edit.finalSnapshot == null) {
            previous = new PreviousCopy(writer.name(), mirror.epoch(), null, next, since, 0);
            // Only a restart after a crash leaves a person no time to mend the volume.
            boolean isUntouched = edit.volumes.crashed() || !state.hasRules(RulesVersion.V5);
            if (isUntouched
                    && writer.isLive()
                    && writer.poolStanding() != PoolStanding.FAULTED
                    && !guest.isDamagedOn(writer.name())) {
                // No node was lost, so nobody will look for a branch: the mirror has all that was acknowledged.
                edit.surplus = Sorted.with(edit.surplus, writer.name(), mirror.epoch());
            }
        }
        edit.volumes = edit.volumes.withPrevious(previous);
    }

    private static void started(GuestEdit edit, Runner runner) {
        if (edit.finalSnapshot != null
                && !edit.finalSnapshot.owner().equals(runner.node())
                && edit.liveCopies.contains(edit.finalSnapshot.owner())) {
            // The node that it has left keeps the last snapshot, which is the newest copy until this run has one.
            edit.replicas = Sorted.with(edit.replicas, edit.finalSnapshot.owner(), edit.finalSnapshot);
        }
        replaced(edit, runner.node());
        edit.volumes = edit.volumes
                .withCrashed(false)
                .withMirrorTried(false)
                .withAccepted(null)
                .withCopyOn(runner.node());
    }

    private static void promoting(GuestEdit edit, GuestEvent.PromoteReplica order) {
        replaced(edit, order.node());
        edit.volumes = edit.volumes.withMirrorTried(edit.volumes.mirrorTried() || order.mirror() != null);
        if (edit.lossAccepted && edit.volumes.accepted() == null && order.mirror() == null) {
            edit.volumes = edit.volumes.withAccepted(order.minimum());
        }
        PreviousCopy previous = edit.volumes.previous();
        if (previous != null) {
            boolean isChosen = order.mirror() != null && order.mirror().epoch() < edit.lastWriter.epoch();
            edit.volumes = edit.volumes.withPrevious(previous.withChosenAfter(isChosen ? edit.lastWriter.epoch() : 0));
            // The person has accepted this loss, and not the larger one of an older replica.
            // A second word, after that copy was chosen and did not start, does give it up.
            edit.lossAccepted &= !isChosen || previous.chosenAfter() == edit.lastWriter.epoch();
        }
    }

    private static void reinstate(
            ClusterState state, GuestEdit edit, VolumeEvent.VolumeReinstated back, Duration outage) {
        edit.lastWriter = new LastWriter(back.node(), state.node(back.node()).incarnation(), back.epoch(), null, true);
        edit.surplus = Sorted.without(edit.surplus, back.node());
        edit.finalSnapshot = null;
        edit.lossAccepted = false;
        edit.volumes = edit.volumes.withPrevious(null);
        GenerationFold.renew(state, edit);
        if (edit.outage != null) {
            edit.outage = edit.outage.atPromoted(outage, back.dataLoss(), null);
        }
    }

    /** What was known of the live volume on that node holds no more. */
    private static void replaced(GuestEdit edit, String node) {
        PreviousCopy previous = edit.volumes.previous();
        edit.volumes = edit.volumes
                .withDamage(node, null)
                .withPrevious(previous != null && previous.isVolumeOn(node) ? null : previous);
    }

    private static boolean isOfLastWriter(GuestEdit edit, Runner runner) {
        return edit.lastWriter != null && edit.lastWriter.epoch() == runner.epoch();
    }
}
