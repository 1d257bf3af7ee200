package dev.holdfast.core.decide.snapshot;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.decide.start.Starts;
import dev.holdfast.core.decide.storage.IncompleteSnapshots;
import dev.holdfast.core.decide.storage.ReplicationCommands;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.fold.SnapshotFold;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.text.StoredText;
import dev.holdfast.core.volume.NamedSnapshot;
import dev.holdfast.core.volume.VolumeReplacement;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Snapshots that people take, and rollbacks to them. */
public final class SnapshotRules {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,39}");
    private static final int LONGEST_ID = 64;

    private SnapshotRules() {}

    public static Answer answer(Turn turn, GuestState guest, OperatorCommand command) {
        if (guest.removing()) {
            return Answer.no(Reason.of("being-removed", "%s is being removed", guest.name()));
        }
        String who = StoredText.of(command.who());
        return switch ((OperatorCommand.SnapshotCommand) command.request()) {
            case OperatorCommand.TakeSnapshot take ->
                command.id().length() > LONGEST_ID
                        ? Answer.no(Reason.of(
                                "id-too-long", "the command's id must have at most %s characters", LONGEST_ID))
                        : take(
                                turn,
                                guest,
                                new NamedSnapshot(
                                        take.name(),
                                        NamedSnapshot.ORDER + command.id(),
                                        who,
                                        command.at(),
                                        take.beforeUpdate(),
                                        null,
                                        List.of()));
            case OperatorCommand.DeleteSnapshot delete -> delete(turn, guest, delete.name(), who);
            case OperatorCommand.RollBack back ->
                back.name() == null ? cancel(turn, guest, who) : rollBack(turn, guest, back.name(), who);
        };
    }

    private static Answer take(Turn turn, GuestState guest, NamedSnapshot wanted) {
        if (!NAME.matcher(wanted.name()).matches()) {
            return Answer.no(Reason.of(
                    "invalid-snapshot-name",
                    "the name '%s' must be 1 to 40 letters, digits, '.', '_' or '-', for example before-update",
                    StoredText.of(wanted.name())));
        }
        if (guest.snapshot(wanted.name()).isPresent()) {
            return Answer.no(Reason.of(
                    "snapshot-exists",
                    "%s already has a snapshot %s; delete it, or choose another name",
                    guest.name(),
                    wanted.name()));
        }
        if (guest.snapshots().size() >= NamedSnapshot.MOST) {
            return Answer.no(Reason.of(
                    "too-many-snapshots",
                    "%s has %s snapshots, which is the limit; delete one first",
                    guest.name(),
                    NamedSnapshot.MOST));
        }
        if (guest.replacement() != null) {
            return Answer.no(Reason.of(
                    "volume-to-be-replaced",
                    "the volume of %s is replaced at its next start; start it first",
                    guest.name()));
        }
        Answer answer =
                isStopped(guest) ? takeStopped(turn, guest) : ReplicationCommands.now(turn, guest, wanted.command());
        if (answer.accepted()) {
            turn.decide(Rule.OPERATOR, new StorageEvent.SnapshotNamed(guest.name(), wanted));
        }
        return answer;
    }

    private static boolean isStopped(GuestState guest) {
        return guest.phase() instanceof GuestPhase.Idle
                && guest.runners().isEmpty()
                && guest.requested() != RequestedState.STARTED;
    }

    /** Orders a last snapshot as a move does, but promotes nothing. The other targets get it when the guest runs again. */
    private static Answer takeStopped(Turn turn, GuestState guest) {
        if (guest.lastWriter() == null) {
            return Answer.no(Reason.of("no-volume", "%s has never run, so it has no volume yet", guest.name()));
        }
        ClusterState state = turn.state();
        NodeState writer = state.node(guest.lastWriter().node());
        if (!writer.isLive()
                || !guest.hasNewestVolumeOn(writer.name())
                || guest.asideAsked().containsKey(writer.name())) {
            return Answer.no(Reason.of(
                    "volume-unavailable",
                    "the newest volume of %s is not available on %s; start the guest first",
                    guest.name(),
                    writer.name()));
        }
        Optional<NodeState> target = state.settings().nodes().stream()
                .filter(node -> !node.equals(writer.name()) && guest.isTarget(node))
                .map(state::node)
                .filter(node -> node.isLive() && (node.poolTrouble() == null || !state.hasRules(RulesVersion.V4)))
                .findFirst()
                .or(() -> Optional.of(writer).filter(_ -> state.isAlone()));
        if (target.isEmpty()) {
            return Answer.no(Reason.of(
                    "no-snapshot-target",
                    "no other node can receive a snapshot of the stopped %s; start the guest first",
                    guest.name()));
        }
        turn.decide(
                Rule.OPERATOR,
                new GuestEvent.ReplicateFinal(
                        guest.name(),
                        Starts.newestEpochOn(turn.state(), writer, guest),
                        writer.name(),
                        writer.incarnation(),
                        target.get().name(),
                        target.get().incarnation()));
        if (target.get().equals(writer)) {
            return Answer.yes(
                    Reason.of("own-snapshot-ordered", "%s takes a snapshot of %s", writer.name(), guest.name()));
        }
        return Answer.yes(Reason.of(
                "final-snapshot-ordered",
                "%s takes a snapshot of %s and sends it to %s",
                writer.name(),
                guest.name(),
                target.get().name()));
    }

    /** A report about a guest that has named snapshots. */
    public static void onReport(Turn turn, GuestState guest, ReplicaReport report) {
        if (report instanceof ReplicaReport.Replicated replicated) {
            turn.observe(state -> SnapshotFold.replicated(state, guest.name(), replicated));
        }
        boolean isFromStoppedVolume = isStopped(guest) && guest.hasNewestVolumeOn(report.node());
        for (NamedSnapshot wanted :
                guest.snapshots().stream().filter(each -> !each.isTaken()).toList()) {
            switch (report) {
                case ReplicaReport.SnapshotTaken taken
                when wanted.command().equals(taken.command())
                        || isFromStoppedVolume
                                && taken.last()
                                && taken.snapshot().epoch()
                                        >= guest.lastWriter().epoch() -> markTaken(turn, guest, wanted, taken);
                case ReplicaReport.SnapshotDropped dropped
                when wanted.command().equals(dropped.command()) -> giveUp(turn, guest, wanted, dropped.reason());
                case ReplicaReport.ReplicationFailed failed
                when isFromStoppedVolume && failed.snapshot() == null && !LastCopies.isOfLastCopy(guest, failed) ->
                    giveUp(turn, guest, wanted, failed.reason());
                default -> {}
            }
        }
    }

    /** A target may have reported its copy before the writer reported the snapshot. It counts as a holder too. */
    private static void markTaken(
            Turn turn, GuestState guest, NamedSnapshot wanted, ReplicaReport.SnapshotTaken taken) {
        if (IncompleteSnapshots.isRefused(turn.state(), taken)) {
            giveUp(turn, guest, wanted, taken.hookFailure());
            return;
        }
        Stream<String> early = guest.replicas().keySet().stream()
                .filter(node -> guest.replicas().get(node).equals(taken.snapshot()));
        turn.decide(
                Rule.OWN_REPORT,
                new StorageEvent.SnapshotNamed(
                        guest.name(), wanted.heldBy(taken.snapshot(), Stream.concat(Stream.of(taken.node()), early))));
    }

    private static void giveUp(Turn turn, GuestState guest, NamedSnapshot wanted, String reason) {
        turn.decide(
                Rule.OWN_REPORT,
                Reason.of("snapshot-not-taken", "was not taken: %s", StoredText.masked(reason)),
                text -> new StorageEvent.SnapshotReleased(guest.name(), wanted.name(), text));
    }

    private static Answer delete(Turn turn, GuestState guest, String name, String who) {
        if (guest.snapshot(name).isEmpty()) {
            return Answer.no(unknown(guest, name));
        }
        if (guest.rollback().filter(name::equals).isPresent()) {
            return Answer.no(Reason.of(
                    "snapshot-in-use",
                    "%s is to start from %s; start it, or run 'guest rollback %1$s --cancel'",
                    guest.name(),
                    name));
        }
        turn.decide(
                Rule.OPERATOR,
                Reason.of("snapshot-deleted-by", "is deleted by %s", who),
                text -> new StorageEvent.SnapshotReleased(guest.name(), name, text));
        return Answer.yes(Reason.of(
                "snapshot-deleted",
                "snapshot %s of %s is deleted; later replications free its room",
                name,
                guest.name()));
    }

    private static Answer rollBack(Turn turn, GuestState guest, String name, String who) {
        NamedSnapshot wanted =
                guest.snapshot(name).filter(NamedSnapshot::isTaken).orElse(null);
        if (wanted == null) {
            return Answer.no(unknown(guest, name));
        }
        Reason obstacle = obstacle(turn.state(), guest);
        if (obstacle != null) {
            return Answer.no(obstacle);
        }
        if (guest.lastWriter() == null
                || !wanted.nodes().contains(guest.lastWriter().node())) {
            return Answer.no(Reason.of(
                    "snapshot-elsewhere",
                    "snapshot %s is only on %s; move %s there first",
                    name,
                    wanted.nodes(),
                    guest.name()));
        }
        turn.decide(
                Rule.OPERATOR,
                new StorageEvent.RollbackOrdered(
                        guest.name(),
                        who,
                        new VolumeReplacement(
                                name,
                                wanted.command(),
                                turn.state().epochs(),
                                wanted.snapshot().id())));
        if (guest.phase() instanceof GuestPhase.Running running) {
            turn.decide(
                    Rule.OPERATOR,
                    Reason.of("rolling-back", "it is being rolled back"),
                    text -> GuestEvent.StopGuest.of(guest.name(), running.runner(), false, text));
        } else if (guest.phase() instanceof GuestPhase.Errored) {
            turn.decide(Rule.OPERATOR, new GuestEvent.ErrorCleared(guest.name()));
        }
        return Answer.yes(Reason.of(
                "rollback-ordered",
                "%s starts from snapshot %s%s; its present volume is kept as a branch",
                guest.name(),
                name,
                guest.requested() == RequestedState.STARTED ? "" : Reason.of("next-time", " next time")));
    }

    /** A start that is on its way carries the earlier order, and its confirmation would end this one. */
    private static Reason obstacle(ClusterState state, GuestState guest) {
        if (state.isHalted()) {
            return Reason.of("cluster-halted", "no guest can start at present; see 'status'");
        }
        if (guest.replacement() != null && guest.rollback().isEmpty()) {
            return Reason.of("restore-pending", "%s is to start from a backup; start it first", guest.name());
        }
        if (guest.phase() instanceof GuestPhase.Starting || guest.destination() != null) {
            return Reason.of("starting-or-moving", "%s is starting or moving; ask again in a moment", guest.name());
        }
        if (!guest.runners().isEmpty()
                && (guest.requested() == RequestedState.IGNORED || guest.phase() instanceof GuestPhase.Errored)) {
            return Reason.of(
                    "disable-first",
                    "%s may run, and is ignored or in error; stop it first with 'guest disable'",
                    guest.name());
        }
        return guest.runners().stream()
                        .allMatch(runner -> state.node(runner.node()).isLive())
                ? null
                : Reason.of(
                        "failover-pending",
                        "%s may run on a node that is not live; ask again after its failover",
                        guest.name());
    }

    private static Answer cancel(Turn turn, GuestState guest, String who) {
        if (guest.rollback().isEmpty()) {
            return Answer.no(Reason.of("no-rollback", "no rollback of %s is waiting", guest.name()));
        }
        if (guest.phase() instanceof GuestPhase.Starting) {
            return Answer.no(Reason.of("rollback-starting", "%s is starting from its snapshot already", guest.name()));
        }
        turn.decide(Rule.OPERATOR, new StorageEvent.RollbackOrdered(guest.name(), who, null));
        return Answer.yes(Reason.of(
                "rollback-cancelled",
                "the rollback of %s is cancelled, unless a start that failed has carried it out",
                guest.name()));
    }

    static Reason unknown(GuestState guest, String name) {
        return Reason.of(
                "no-such-snapshot",
                "%s has no snapshot '%s'; its snapshots are %s",
                guest.name(),
                StoredText.of(name),
                guest.snapshots().stream()
                        .filter(NamedSnapshot::isTaken)
                        .map(NamedSnapshot::name)
                        .toList());
    }
}
