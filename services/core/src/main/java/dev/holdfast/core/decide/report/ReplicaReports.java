package dev.holdfast.core.decide.report;

import dev.holdfast.core.copy.PreviousCopy;
import dev.holdfast.core.decide.StorageNames;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.mirror.Migrations;
import dev.holdfast.core.decide.mirror.MirrorRules;
import dev.holdfast.core.decide.placement.Candidates;
import dev.holdfast.core.decide.replica.DataLoss;
import dev.holdfast.core.decide.replica.PreviousCopies;
import dev.holdfast.core.decide.snapshot.SnapshotRules;
import dev.holdfast.core.decide.start.DamageRules;
import dev.holdfast.core.decide.storage.Deletions;
import dev.holdfast.core.decide.verify.ScrubRules;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.fold.StorageFold;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Observation;
import dev.holdfast.core.volume.FoundBranch;
import java.util.Optional;

/** What replication reported. A promotion counts only for the outstanding (guest, epoch, incarnation): R11. */
public final class ReplicaReports {

    private ReplicaReports() {}

    public static void take(Turn turn, ReplicaReport report) {
        if (report instanceof ReplicaReport.DeletionReport deletion) {
            Deletions.take(turn, deletion);
            return;
        }
        GuestState guest = StorageNames.guestOf(turn.state(), report);
        // What a machine said that was replaced since is not there any more.
        boolean isGone = turn.state().node(report.node()).isOfMachineBefore(report.incarnation());
        if (guest == null || isGone) {
            return;
        }
        turn.observe(state -> Observation.copying(state, report));
        if (!guest.snapshots().isEmpty()) {
            SnapshotRules.onReport(turn, guest, report);
        }
        switch (report) {
            case ReplicaReport.Replicated replicated ->
                turn.observe(state -> Observation.replicated(state, replicated));
            case ReplicaReport.SnapshotTaken taken -> onSnapshot(turn, guest, taken);
            case ReplicaReport.ReplicaPromoted promoted -> onPromoted(turn, guest, promoted);
            case ReplicaReport.PromoteFailed failed -> onPromoteFailed(turn, guest, failed);
            case ReplicaReport.ReplicationFailed failed -> onReplicationFailed(turn, guest, failed);
            case ReplicaReport.SetAsideDone done -> onSetAside(turn, guest, done);
            case ReplicaReport.DropAsideDone done -> onDropped(turn, guest, done);
            case ReplicaReport.MirrorReport mirror -> MirrorRules.hear(turn, guest, mirror);
            case ReplicaReport.MigrationReport migration -> Migrations.onReport(turn, guest, migration);
            case ReplicaReport.Scrubbed scrubbed -> ScrubRules.hear(turn, guest, scrubbed);
            case ReplicaReport.DiskSizes sizes -> turn.observe(state -> StorageFold.measured(state, sizes));
            case ReplicaReport.SetAsideFailed _, ReplicaReport.DropAsideFailed _, ReplicaReport.SnapshotDropped _,
                    ReplicaReport.TransferUnderWay _, ReplicaReport.DeletionReport _ -> { }
        }
    }

    /**
     * Counts only for what was asked last: an older answer says nothing of a volume made live since. Except for a branch
     * that the node kept by itself: it is beside whatever is live there.
     */
    private static void onSetAside(Turn turn, GuestState guest, ReplicaReport.SetAsideDone done) {
        String answered = done.incarnation() + "/" + done.epoch();
        boolean found = FoundBranch.isOne(done.aside())
                && (turn.state().hasRules(RulesVersion.V4) || !FoundBranch.isDisplaced(done.aside()))
                && (FoundBranch.isOfRestore(done.aside()) || !guest.liveCopies().contains(done.node()))
                && !isKnown(guest, done.node(), done.aside());
        if (found || answered.equals(guest.asideAsked().get(done.node()))) {
            turn.decide(Rule.R11_PROMOTION, new GuestEvent.VolumeSetAside(
                    guest.name(), done.node(), done.aside(), done.divergentBytes(), done.epoch(), done.from()));
        }
    }

    private static void onDropped(Turn turn, GuestState guest, ReplicaReport.DropAsideDone done) {
        if (isKnown(guest, done.node(), done.aside())) {
            turn.decide(Rule.OWN_REPORT, new GuestEvent.AsideDropped(guest.name(), done.node(), done.aside()));
        }
    }

    private static boolean isKnown(GuestState guest, String node, String aside) {
        return guest.replication().branches().stream().anyMatch(branch -> branch.is(node, aside));
    }

    /** An older hand-over's last snapshot is not this one's: the guest ran and wrote between the two. */
    private static void onSnapshot(Turn turn, GuestState guest, ReplicaReport.SnapshotTaken taken) {
        boolean awaited = guest.phase() instanceof GuestPhase.Handing handing
                && taken.last()
                && handing.source().equals(taken.node())
                && handing.sourceIncarnation().equals(taken.incarnation())
                && taken.snapshot().epoch() >= handing.epoch();
        boolean ofParked = guest.plan().parked() && guest.finalSnapshot() == null && taken.last()
                && guest.phase() instanceof GuestPhase.Idle && guest.runners().isEmpty() && guest.hasNewestVolumeOn(taken.node())
                && taken.snapshot().epoch() >= guest.lastWriter().epoch();
        if (awaited || ofParked) {
            turn.decide(Rule.OWN_REPORT, new GuestEvent.FinalSnapshotKnown(guest.name(), taken.snapshot()));
        }
    }

    private static void onPromoted(Turn turn, GuestState guest, ReplicaReport.ReplicaPromoted report) {
        if (isOutstanding(guest, report.node(), report)) {
            turn.decide(Rule.R11_PROMOTION, new GuestEvent.PromotionCompleted(
                    guest.name(), report.epoch(), report.node(), report.snapshot(),
                    DataLoss.ofPromotion(turn.state(), guest, report.node(), report.snapshot())));
        }
    }

    private static boolean isOutstanding(GuestState guest, String node, ReplicaReport.ReplicaPromoted report) {
        return guest.phase() instanceof GuestPhase.Promoting promoting
                && promoting.epoch() == report.epoch()
                && promoting.node().equals(node)
                && promoting.incarnation().equals(report.incarnation());
    }

    private static void onPromoteFailed(Turn turn, GuestState guest, ReplicaReport.PromoteFailed report) {
        boolean outstanding = guest.phase() instanceof GuestPhase.Promoting promoting
                && promoting.epoch() == report.epoch()
                && promoting.node().equals(report.node());
        if (outstanding) {
            turn.decide(
                    Rule.R11_PROMOTION,
                    Reason.of("promotion-failed", "%s", report.reason()),
                    text -> new GuestEvent.AttemptVoid(guest.name(), report.node(), text));
            boolean anotherHasOne = !Candidates.of(turn.state(), guest, report.node()).ranked().isEmpty();
            Optional<PreviousCopy> previous = PreviousCopies.promotedOn(guest, report.node());
            if (previous.isPresent()) {
                PreviousCopies.notPromoted(turn, guest, previous.get(), report.reason());
            } else if (guest.isMirroredOn(report.node())) {
                MirrorRules.notPromoted(turn, guest, report.reason());
            } else if (anotherHasOne) {
                turn.observe(state -> Observation.replicaGone(state, guest.name(), report.node()));
            }
        }
    }

    private static void onReplicationFailed(Turn turn, GuestState guest, ReplicaReport.ReplicationFailed report) {
        boolean outstanding = guest.phase() instanceof GuestPhase.Handing handing
                && handing.source().equals(report.node())
                && handing.target().equals(report.target());
        if (outstanding) {
            turn.decide(
                    Rule.OWN_REPORT,
                    Reason.of("transfer-failed", "%s", report.reason()),
                    text -> new GuestEvent.AttemptVoid(guest.name(), report.target(), text));
            DamageRules.onFailedMove(turn, guest, report);
        }
    }
}
