package dev.holdfast.core.decide.start;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.placement.Candidates;
import dev.holdfast.core.decide.placement.StorageFaults;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.event.VolumeEvent;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.GuestReport;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Incarnation;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.text.StoredText;
import dev.holdfast.core.volume.Snapshot;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * A live volume that is missing, unreadable, read-only or full while its node lives (rule R11). The guest goes to its mirror, or
 * else to a replica within its limit. While it can go to neither, it runs on if it runs, and starts there if the volume returns.
 */
public final class DamageRules {

    private DamageRules() {}

    /** A start was refused for its volume, and its runner is discharged. */
    public static void onRefusal(Turn turn, GuestState guest, GuestReport.StartFailed failed) {
        boolean isLastAttempt = guest.runners().isEmpty()
                && guest.phase() instanceof GuestPhase.Idle
                && !guest.discharged().isEmpty()
                && guest.discharged().getLast().runner().epoch() == failed.epoch();
        if (isLastAttempt && guest.lastWriter() != null && guest.liveCopies().contains(failed.node())) {
            record(turn, guest, failed.node(), failed.incarnation(), failed.damage());
        }
    }

    /** A guest that has to move is not started first, so the failure of its last increment is the first word of the damage. */
    public static void onFailedMove(Turn turn, GuestState guest, ReplicaReport.ReplicationFailed failed) {
        String prefix = GuestReport.StartFailed.DAMAGED_VOLUME;
        if (failed.reason().startsWith(prefix) && guest.hasNewestVolumeOn(failed.node())) {
            record(
                    turn,
                    guest,
                    failed.node(),
                    failed.incarnation(),
                    failed.reason().substring(prefix.length()));
        }
    }

    public static void onCheck(Turn turn, GuestState guest, GuestReport.VolumeChecked check) {
        if (check.damage() == null) {
            onReturn(turn, guest, check);
        } else if (guest.runners().contains(new Runner(check.node(), check.incarnation(), check.epoch()))
                && guest.lastWriter().epoch() == check.epoch()) {
            record(turn, guest, check.node(), check.incarnation(), check.damage());
        }
    }

    private static void record(Turn turn, GuestState guest, String node, Incarnation incarnation, String damage) {
        if (isHeard(turn.state(), node, incarnation) && !guest.isDamagedOn(node)) {
            turn.decide(Rule.OWN_REPORT, new VolumeEvent.VolumeDamaged(guest.name(), node, StoredText.masked(damage)));
        }
    }

    /** A volume that was missing when it was to be set aside is unknown to the log. It is listed, and so becomes a branch. */
    private static void onReturn(Turn turn, GuestState guest, GuestReport.VolumeChecked check) {
        String node = check.node();
        boolean isMended = guest.awaitsVolumeOn(node);
        boolean isUnknown = !guest.liveCopies().contains(node)
                && guest.phase() instanceof GuestPhase.Running
                && !guest.lastWriter().node().equals(node);
        if (isHeard(turn.state(), node, check.incarnation()) && (isMended || isUnknown)) {
            turn.decide(Rule.OWN_REPORT, new VolumeEvent.VolumeReturned(guest.name(), node));
        }
    }

    private static boolean isHeard(ClusterState state, String node, Incarnation incarnation) {
        return state.hasRules(RulesVersion.V4) && state.node(node).isActing(incarnation);
    }

    /** Stops a guest that runs on a damaged volume, if another node can go on without a person's word. */
    static boolean leave(Turn turn, GuestState guest, Runner runner) {
        ClusterState state = turn.state();
        boolean leaves = guest.isDamagedOn(runner.node())
                && guest.spec().nodes().leaveUnfitPool()
                && state.node(runner.node()).isLive()
                && !state.isHalted()
                && !state.isHeld()
                && state.coldStart() == null
                && hasUsableCopy(state, guest, state.node(runner.node()));
        if (leaves) {
            turn.decide(
                    Rule.POOL,
                    StorageFaults.cause(guest, runner.node()),
                    text -> GuestEvent.StopGuest.of(guest.name(), runner, false, text));
        }
        return leaves;
    }

    private static boolean hasUsableCopy(ClusterState state, GuestState guest, NodeState owner) {
        if (guest.openMigration().isPresent()) {
            // Rule L4: after the switch, the source's volume has each write too.
            return !guest.migration().isBeforeSwitch()
                    && state.node(guest.migration().source().node()).isLive();
        }
        Candidates candidates = Candidates.of(state, guest, owner.name());
        if (candidates.ranked().stream().anyMatch(guest::isMirroredOn)) {
            return true;
        }
        String best = candidates.best();
        if (best == null
                || guest.isDamagedOn(best)
                || Promotions.newerElsewhere(state, guest, best).isPresent()) {
            return false;
        }
        Duration limit = guest.spec().lossLimit();
        Snapshot replica = guest.replicas().get(best);
        // The time that a usual stop may take counts as lost too.
        Duration stop = Collections.min(List.of(guest.spec().stopGrace(), GuestSpec.DEFAULT_STOP_GRACE));
        Duration stoppedBy =
                owner.sentAt().plus(state.settings().timing().beat()).plus(stop);
        return limit == null
                || replica.epoch() == guest.lastWriter().epoch()
                        && stoppedBy.minus(replica.takenAt()).compareTo(limit) <= 0;
    }
}
