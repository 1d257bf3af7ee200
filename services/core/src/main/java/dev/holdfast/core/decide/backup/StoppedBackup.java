package dev.holdfast.core.decide.backup;

import dev.holdfast.core.backup.BackupWait;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.snapshot.LastCopies;
import dev.holdfast.core.decide.start.Starts;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.BackupObservation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.text.StoredText;
import dev.holdfast.core.volume.Snapshot;

/**
 * The snapshot for a requested backup of a stopped guest. Its last writer sends a final snapshot to one node, as for a move, but nothing
 * is promoted and a start does not wait.
 */
final class StoppedBackup {

    /** The epoch in {@link BackupWait#asked} if the node was asked, not a run. Epochs are counted from 1. */
    private static final long NO_RUN = 0;

    private StoppedBackup() {}

    /** Whether it was told to stop, and runs nowhere. */
    static boolean isStopped(GuestState guest) {
        return standsStill(guest)
                && (guest.requested() == RequestedState.STOPPED || guest.requested() == RequestedState.DISABLED);
    }

    private static boolean standsStill(GuestState guest) {
        return guest.phase() instanceof GuestPhase.Idle && guest.runners().isEmpty();
    }

    static boolean isAwaited(BackupWait wait) {
        return wait.asked().epoch() == NO_RUN;
    }

    /** Whether the last writer's volume is there and still the newest. */
    static boolean hasItsVolume(ClusterState state, GuestState guest) {
        String writer = guest.lastWriter().node();
        return state.node(writer).isLive()
                && guest.liveCopies().contains(writer)
                && !guest.asideAsked().containsKey(writer);
    }

    /** There must be a receiver. */
    static void ask(Turn turn, GuestState guest) {
        NodeState writer = turn.state().node(guest.lastWriter().node());
        NodeState target =
                turn.state().node(BackupNodes.receivers(turn.state(), guest).getFirst());
        turn.decide(
                Rule.BACKUP,
                new GuestEvent.ReplicateFinal(
                        guest.name(),
                        Starts.newestEpochOn(turn.state(), writer, guest),
                        writer.name(),
                        writer.incarnation(),
                        target.name(),
                        target.incarnation()));
        Runner asked = new Runner(writer.name(), writer.incarnation(), NO_RUN);
        turn.observe(state -> BackupObservation.awaited(state, guest.name(), asked, null));
    }

    /** The report is from the node that was asked. */
    static void news(Turn turn, GuestState guest, BackupWait wait, ReplicaReport report) {
        if (report instanceof ReplicaReport.SnapshotTaken taken && isOfStoppedVolume(guest, wait, taken)) {
            take(turn, guest, wait, taken.snapshot());
        } else if (report instanceof ReplicaReport.ReplicationFailed failed
                && failed.snapshot() == null
                && !LastCopies.isOfLastCopy(guest, failed)
                && failed.incarnation().equals(wait.asked().incarnation())
                && !hasArrived(guest, wait)) {
            BackupRequests.giveUp(
                    turn,
                    guest.name(),
                    Reason.of(
                            "volume-not-sent",
                            "its volume did not reach %s (%s); ask again",
                            StoredText.of(failed.target()),
                            BackupReports.text(failed.reason())));
        }
    }

    /** A node that has restarted takes no order of its earlier incarnation. */
    static void followUp(Turn turn, GuestState guest, BackupWait wait) {
        if (!turn.state().node(wait.asked().node()).isActing(wait.asked().incarnation())) {
            BackupRequests.giveUp(
                    turn,
                    guest.name(),
                    Reason.of(
                            "writer-gone",
                            "%s is gone or has restarted; ask again",
                            wait.asked().node()));
        }
    }

    private static boolean isOfStoppedVolume(GuestState guest, BackupWait wait, ReplicaReport.SnapshotTaken taken) {
        return taken.last()
                && wait.needs() == null
                && taken.incarnation().equals(wait.asked().incarnation())
                && standsStill(guest)
                && taken.snapshot().epoch() >= guest.lastWriter().epoch();
    }

    private static boolean hasArrived(GuestState guest, BackupWait wait) {
        return wait.needs() != null
                && guest.replicas().values().stream().anyMatch(replica -> replica.isAtLeast(wait.needs()));
    }

    /** The target may have reported this snapshot first. Any other replica that is as new shows that the writer's disk went back. */
    private static void take(Turn turn, GuestState guest, BackupWait wait, Snapshot last) {
        if (guest.replicas().values().stream()
                .anyMatch(replica -> !replica.id().equals(last.id()) && replica.isAtLeast(last))) {
            BackupRequests.giveUp(
                    turn,
                    guest.name(),
                    Reason.of(
                            "volume-older-than-replica",
                            "its volume on %s is older than a replica; start it and ask again",
                            wait.asked().node()));
            return;
        }
        turn.decide(Rule.OWN_REPORT, new GuestEvent.FinalSnapshotKnown(guest.name(), last));
        turn.observe(state -> BackupObservation.awaited(state, guest.name(), wait.asked(), last));
    }
}
