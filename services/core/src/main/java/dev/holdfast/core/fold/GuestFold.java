package dev.holdfast.core.fold;

import dev.holdfast.core.message.Inheritance;
import dev.holdfast.core.backup.BackupsEdit;

import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.MirrorEvent;
import dev.holdfast.core.event.ScrubEvent;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.event.SupervisionEvent;
import dev.holdfast.core.event.VolumeEvent;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.EarlierData;
import dev.holdfast.core.message.GuestAction;
import dev.holdfast.core.node.GuestlessVoter;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.plan.Move;
import dev.holdfast.core.sorted.Sorted;
import dev.holdfast.core.state.Attempts;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.Discharged;
import dev.holdfast.core.state.GuestEdit;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.LogTimer;
import dev.holdfast.core.state.Outage;
import dev.holdfast.core.state.Replication;
import dev.holdfast.core.volume.FoundBranch;
import dev.holdfast.core.volume.LastWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One guest event applied to the state. */
final class GuestFold {

    private GuestFold() {}

    static ClusterState apply(ClusterState before, GuestEvent event) {
        ClusterState state = StorageFold.apply(before, event);
        if (event instanceof StorageEvent || event instanceof GuestEvent.DeleteVolume) {
            return state;
        }
        if (event instanceof GuestEvent.GuestDeclared declared) {
            return afterBackups(state, declare(state, declared));
        }
        if (event instanceof GuestEvent.GuestRemoved removed) {
            return afterBackups(state, state.withoutGuest(removed.guest()));
        }
        GuestState guest = state.guests().get(event.guest());
        if (guest == null && event instanceof GuestEvent.RunnerFound found) {
            return state.withEpoch(found.runner().epoch());
        }
        if (guest == null) {
            throw new IllegalStateException("no guest '" + event.guest() + "' to apply to: " + event.summary());
        }
        GuestEdit edit = guest.edit();
        if (event instanceof GuestEvent.RunnerDischarged end && guest.isPassiveOn(end.runner().node())) {
            forget(edit, end);
            return state.withGuest(edit.done());
        }
        SupervisionFold.apply(state, edit, event);
        GenerationFold.apply(state, edit, event);
        SnapshotFold.apply(state, edit, event);
        PlanFold.apply(state, edit, event);
        VolumeFold.apply(state, edit, event);
        ClusterState next = change(state, edit, event);
        return next.withGuest(edit.done());
    }

    private static ClusterState afterBackups(ClusterState before, ClusterState after) {
        return before.hasBackups() ? after.withoutIdleClock() : after;
    }

    private static ClusterState declare(ClusterState state, GuestEvent.GuestDeclared event) {
        GuestState known = state.guests().get(event.guest());
        GuestEdit edit = (known == null ? GuestState.declared(event.spec()) : known).edit();
        edit.backups = BackupFold.declared(edit.backups, edit.spec.backup(), event.spec().backup(), state.clock().now());
        SupervisionFold.apply(state, edit, event);
        edit.spec = event.spec();
        edit.guestless = state.settings() == null ? List.of() : GuestlessVoter.names(state.settings().guestless());
        GenerationFold.declared(state, edit);
        if (known == null && !event.fresh()) {
            VolumeFold.added(state, edit);
        }
        if (edit.requested != event.spec().requestedState()) {
            request(edit, event.spec().requestedState());
        }
        edit.removing = false;
        edit.waiting = null;
        return state.withGuest(edit.done());
    }

    private static ClusterState change(ClusterState state, GuestEdit edit, GuestEvent event) {
        Duration out = edit.outage == null ? Duration.ZERO : edit.outage.since().elapsed(state);
        switch (event) {
            case GuestEvent.GuestDeclared _, GuestEvent.GuestRemoved _, StorageEvent _, GuestEvent.DeleteVolume _ ->
                throw new IllegalStateException("handled above: " + event.summary());
            case GuestEvent.GuestRemoving e -> {
                edit.removing = true;
                edit.move = null;
                if (e.leaveRunning()) {
                    request(edit, RequestedState.IGNORED);
                }
            }
            case ScrubEvent _ -> { }
            case MirrorEvent e -> {
                return MirrorFold.apply(state, edit, e);
            }
            case VolumeEvent e -> {
                return VolumeFold.change(state, edit, e, out);
            }
            case GuestEvent.GuestRequested e -> request(edit, e.state());
            case GuestEvent.MoveBegun e -> {
                edit.move = e.move();
                edit.handFailures = 0;
                edit.waiting = null;
                if (e.move().purpose() == Move.Purpose.RELOCATION) {
                    edit.attempts = edit.attempts.relocated();
                }
            }
            case GuestEvent.MoveEnded e -> {
                if (!e.arrived() && edit.move != null) {
                    edit.attempts = edit.attempts.turnedAway(edit.move, edit.spec.restart());
                }
                edit.move = null;
            }
            case GuestEvent.GuestWaiting e ->
                edit.waiting = new GuestState.Waiting(e.reason(), e.refused(), e.reasonKey());
            case GuestEvent.PromoteReplica e -> {
                edit.phase = new GuestPhase.Promoting(e.epoch(), e.node(), e.incarnation());
                makeLive(edit, e.node());
                // It may be older than they are.
                edit.surplus = Map.of();
                edit.waiting = null;
                return state.withEpoch(e.epoch());
            }
            case GuestEvent.ReplicateFinal e -> {
                // That of a stopped guest is a last copy, or for a backup, and moves nothing.
                boolean isInError = edit.phase instanceof GuestPhase.Errored;
                if (edit.requested == RequestedState.STARTED && state.plans().stop() == null && !isInError) {
                    edit.phase = new GuestPhase.Handing(
                            e.epoch(), e.node(), e.incarnation(), e.target(), e.targetIncarnation());
                    edit.finalSnapshot = null;
                    edit.waiting = null;
                }
                return state.withEpoch(e.epoch());
            }
            case GuestEvent.SetAside e ->
                edit.asideAsked = Sorted.with(edit.asideAsked, e.node(), e.incarnation() + "/" + e.epoch());
            case BackupEvent e -> edit.backups = BackupFold.apply(edit.backups, e, state.clock().now());
            case GuestEvent.PerformAction e when e.action() == GuestAction.DELETE_DISK ->
                    edit.disks = Sorted.without(edit.disks, e.disks().getFirst().file());
            case SupervisionEvent _, GuestEvent.ReplicateNow _, GuestEvent.HoldReplication _, GuestEvent.PerformAction _ -> { }
            case GuestEvent.DropAside e -> edit.replication = edit.replication.withBranches(branch ->
                    branch.is(e.node(), e.aside()) ? branch.asked(e.incarnation().toString(), e.why()) : branch);
            case GuestEvent.AsideDropped e ->
                edit.replication = edit.replication.withoutBranch(e.node(), e.aside());
            case GuestEvent.ReplicationPaused e ->
                edit.replication = edit.replication.withHold(new Replication.Hold(e.who(), e.why()));
            case GuestEvent.ReplicationResumed e -> edit.replication = edit.replication.withHold(null);
            case GuestEvent.FinalSnapshotKnown e -> edit.finalSnapshot = e.snapshot();
            case GuestEvent.PromotionCompleted e -> {
                if (edit.phase instanceof GuestPhase.Promoting p) {
                    edit.phase = new GuestPhase.Promoted(p.epoch(), p.node(), p.incarnation());
                }
                edit.promotedFrom = e.snapshot().id();
                if (edit.outage != null) {
                    edit.outage = VolumeFold.promoted(state, edit.outage, out, e);
                }
            }
            case GuestEvent.AttemptVoid e -> {
                if (edit.phase instanceof GuestPhase.Handing) {
                    edit.handFailures++;
                }
                if (triedAndFailed(state, edit.phase)) {
                    edit.attempts = edit.attempts.refused(state.logOffset());
                }
                edit.phase = new GuestPhase.Idle();
            }
            case GuestEvent.StartGuest e -> {
                Runner runner = new Runner(e.node(), e.incarnation(), e.epoch());
                edit.runners.add(runner);
                makeLive(edit, e.node());
                edit.phase = e.incoming() == null ? new GuestPhase.Starting(runner) : edit.phase;
                edit.waiting = null;
                if (edit.lastWriter == null) {
                    edit.lastWriter = new LastWriter(e.node(), e.incarnation(), e.epoch(), null, false);
                    edit.backups = BackupFold.firstStarted(edit.backups, state.clock().now());
                }
                return state.withEpoch(e.epoch());
            }
            case GuestEvent.StopGuest e -> {
                Runner stopped = new Runner(e.node(), e.incarnation(), e.epoch());
                if (edit.phase instanceof GuestPhase.Running running && running.runner().equals(stopped)) {
                    edit.attempts = edit.attempts.afterRunning(
                            running.since().elapsed(state), edit.spec.restart());
                    edit.phase = new GuestPhase.Stopping(running.runner(), e.failing());
                }
                if (edit.outage == null && edit.move != null && !state.guests().get(e.guest()).isPassiveOn(e.node())) {
                    edit.outage = Outage.beginning(LogTimer.startingAfter(state.logOffset()));
                }
            }
            case GuestEvent.StartConfirmed e -> {
                edit.replacement = null;
                edit.finalSnapshot = null;
                edit.lossAccepted = false;
                edit.attempts = edit.attempts.started();
                edit.replication = edit.replication.anew();
                edit.phase = new GuestPhase.Running(e.runner(), false, LogTimer.startingAfter(state.logOffset()));
                edit.lastWriter =
                        new LastWriter(e.runner().node(), e.runner().incarnation(), e.runner().epoch(), null, true);
                if (edit.outage != null) {
                    edit.outage = edit.outage.atStarted(out);
                }
            }
            case GuestEvent.RunnerDischarged e -> discharge(state, edit, e);
            case GuestEvent.RunnerFound e -> {
                found(edit, e.runner());
                return state.withEpoch(e.runner().epoch());
            }
            case GuestEvent.GuestAnswering e -> answering(edit, true);
            case GuestEvent.GuestUnanswering e -> {
                answering(edit, false);
                if (edit.outage == null && edit.requested == RequestedState.STARTED) {
                    edit.outage = Outage.beginning(LogTimer.startingAfter(state.logOffset()));
                }
            }
            case GuestEvent.GuestRecovered e -> edit.outage = null;
            case GuestEvent.GuestErrored e -> {
                edit.phase = new GuestPhase.Errored(e.reason(), e.stuck());
                edit.move = null;
                edit.waiting = null;
            }
            case GuestEvent.ErrorCleared e -> {
                // What may still run did not end when it was told to; the stop is given again with this.
                edit.phase = edit.runners.isEmpty()
                        ? new GuestPhase.Idle()
                        : new GuestPhase.Stopping(edit.runners.getFirst(), false);
                edit.attempts = Attempts.NONE;
            }
            case GuestEvent.LossAccepted e -> {
                edit.lossAccepted = true;
                edit.waiting = null;
            }
            case GuestEvent.DataTakenOver e -> {
                EarlierData data = e.data();
                edit.lastWriter = new LastWriter(data.node(), data.incarnation(), data.epoch(), data.lastSentAt(), true);
                edit.liveCopies = new ArrayList<>(data.liveCopies());
                edit.replicas = data.copies();
                edit.promotedFrom = data.promotedFrom();
                if (data.inherited() != null) {
                    inherit(state, edit, data);
                }
            }
            case GuestEvent.NeverStarted e -> {
                edit.lastWriter = null;
                edit.liveCopies.remove(e.node());
            }
            case GuestEvent.VolumeSetAside e -> {
                if (!FoundBranch.isOfRestore(e.aside())) {
                    edit.liveCopies.remove(e.node());
                    edit.asideAsked = Sorted.without(edit.asideAsked, e.node());
                    edit.surplus = Sorted.without(edit.surplus, e.node());
                }
                if (!e.aside().isEmpty()) {
                    edit.replication = edit.replication.withBranch(new Replication.Branch(
                            e.node(), e.aside(), e.divergentBytes(), e.epoch(), e.from(),
                            LogTimer.startingAfter(state.logOffset()), null, null, null));
                }
            }
        }
        return state;
    }

    private static void inherit(ClusterState state, GuestEdit edit, EarlierData data) {
        Inheritance inherited = data.inherited();
        LogTimer now = LogTimer.startingAfter(state.logOffset());
        List<Replication.Branch> branches = inherited.branches().stream()
                .map(branch -> new Replication.Branch(data.node(), branch.aside(), branch.bytes(), data.epoch(), null, now, null, null, null))
                .toList();
        edit.replication = new Replication(null, inherited.newest(), null, 0, 0, null, Map.of(), branches);
        edit.snapshots = inherited.snapshots();
        // One host has all that is left, so the next backup is due at once.
        edit.backups = BackupsEdit.changed(edit.backups, state.clock().now(), backups -> backups.made = null);
    }

    /** The disk of that node is gone. Who wrote last stays known: what a promotion loses is judged by it. */
    static ClusterState withoutCopiesOn(ClusterState state, String node) {
        ClusterState next = state;
        for (GuestState guest : state.guests().values()) {
            GuestEdit edit = guest.edit();
            edit.replicas = Sorted.without(edit.replicas, node);
            edit.liveCopies.remove(node);
            edit.asideAsked = Sorted.without(edit.asideAsked, node);
            edit.replication = edit.replication.withoutNode(node);
            SnapshotFold.withoutNode(edit, node);
            VolumeFold.withoutNode(edit, node);
            if (guest.mirror() != null && node.equals(guest.mirror().node())) {
                MirrorFold.distrust(edit, "its disk is gone");
            }
            edit.supervision = edit.supervision.withLack(node, null);
            next = next.withGuest(edit.done());
        }
        return next;
    }

    /** From here on its volume there is not superseded, whatever was asked before. */
    static void makeLive(GuestEdit edit, String node) {
        edit.surplus = Sorted.without(edit.surplus, node);
        edit.liveCopies.add(node);
        edit.asideAsked = Sorted.without(edit.asideAsked, node);
    }

    /** Whoever runs under a greater epoch than the log knew of has written last. */
    private static void found(GuestEdit edit, Runner runner) {
        MirrorFold.doubt(edit);
        edit.runners.add(runner);
        makeLive(edit, runner.node());
        if (edit.lastWriter == null || runner.epoch() > edit.lastWriter.epoch()) {
            edit.lastWriter = new LastWriter(runner.node(), runner.incarnation(), runner.epoch(), null, true);
        }
    }

    /** Whether the nodes asked were there and failed: then the next attempt waits, as it may fail the same way. */
    private static boolean triedAndFailed(ClusterState state, GuestPhase phase) {
        return switch (phase) {
            case GuestPhase.Promoting p -> state.node(p.node()).isActing(p.incarnation());
            case GuestPhase.Handing h -> state.node(h.source()).isActing(h.sourceIncarnation())
                    && state.node(h.target()).isActing(h.targetIncarnation());
            case GuestPhase.Idle _, GuestPhase.Promoted _, GuestPhase.Starting _, GuestPhase.Running _,
                    GuestPhase.Stopping _, GuestPhase.Errored _ -> false;
        };
    }

    private static void request(GuestEdit edit, RequestedState wanted) {
        edit.requested = wanted;
        edit.waiting = null;
        if (wanted != RequestedState.STARTED) {
            edit.move = null;
            edit.outage = null;
            edit.lossAccepted = false;
        }
        edit.attempts = Attempts.NONE;
    }

    private static void answering(GuestEdit edit, boolean answering) {
        if (edit.phase instanceof GuestPhase.Running running) {
            edit.phase = new GuestPhase.Running(running.runner(), answering, running.since());
        }
    }

    private static void forget(GuestEdit edit, GuestEvent.RunnerDischarged event) {
        Runner runner = event.runner();
        edit.runners.remove(runner);
        if (event.reportedAt() != null) {
            edit.discharged.add(new Discharged(runner, event.reportedAt()));
            if (edit.discharged.size() > GuestState.DISCHARGED_KEPT) {
                edit.discharged.removeFirst();
            }
        }
    }

    private static void discharge(ClusterState state, GuestEdit edit, GuestEvent.RunnerDischarged event) {
        Runner runner = event.runner();
        forget(edit, event);
        Duration ranFor = edit.phase instanceof GuestPhase.Running running && running.runner().equals(runner)
                ? running.since().elapsed(state)
                : Duration.ZERO;
        edit.attempts = switch (event.ending()) {
            case ASKED, LOST -> edit.attempts;
            case REFUSED -> edit.attempts.refused(state.logOffset());
            case FAILED -> edit.attempts
                    .afterRunning(ranFor, edit.spec.restart())
                    .failed(runner.node(), edit.spec.restart(), state.logOffset());
        };
        boolean mayHaveRun = edit.phase instanceof GuestPhase.Starting starting && starting.runner().equals(runner)
                && event.reportedAt() == null;
        if (mayHaveRun) {
            mayHaveWritten(edit, runner);
        }
        LastWriter writer = edit.lastWriter;
        if (writer != null && isOf(writer, runner)) {
            // A start names the writer before it is confirmed only if there was none: the guest has never run.
            boolean neverRan = edit.phase instanceof GuestPhase.Starting && event.reportedAt() != null;
            edit.lastWriter = neverRan ? null : ended(writer, event.writerSentAt());
        }
        if (runs(edit.phase, runner)) {
            edit.phase = new GuestPhase.Idle();
        }
        boolean wanted = edit.requested == RequestedState.STARTED && !edit.removing;
        // As a stop and a start by hand, a rollback is no outage, whose receipt would say that nothing was lost.
        boolean rollsBack = edit.replacement != null && edit.replacement.snapshot() != null && event.reportedAt() != null;
        if (wanted && edit.outage == null && !rollsBack && state.plans().stop() == null) {
            edit.outage = Outage.beginning(LogTimer.startingAfter(state.logOffset()));
        }
    }

    /**
     * It ended without a word: for all that is known it has started, and written. The last snapshot of a move is then
     * not the newest state any more, but still as good a replica as any, also where it was taken.
     */
    private static void mayHaveWritten(GuestEdit edit, Runner runner) {
        boolean confirmed = edit.lastWriter != null && edit.lastWriter.confirmed();
        edit.lastWriter = new LastWriter(runner.node(), runner.incarnation(), runner.epoch(), null, confirmed);
        if (edit.finalSnapshot != null) {
            edit.replicas = Sorted.with(edit.replicas, edit.finalSnapshot.owner(), edit.finalSnapshot);
            edit.finalSnapshot = null;
        }
    }

    private static LastWriter ended(LastWriter writer, Duration sentAt) {
        return sentAt == null ? writer : writer.endedAt(sentAt);
    }

    private static boolean isOf(LastWriter writer, Runner runner) {
        return writer.node().equals(runner.node())
                && writer.incarnation().equals(runner.incarnation())
                && writer.epoch() == runner.epoch();
    }

    private static boolean runs(GuestPhase phase, Runner runner) {
        return switch (phase) {
            case GuestPhase.Starting starting -> starting.runner().equals(runner);
            case GuestPhase.Running running -> running.runner().equals(runner);
            case GuestPhase.Stopping stopping -> stopping.runner().equals(runner);
            case GuestPhase.Idle _, GuestPhase.Promoting _, GuestPhase.Promoted _, GuestPhase.Handing _ -> false;
            case GuestPhase.Errored errored -> runner.equals(errored.stuck());
        };
    }
}
