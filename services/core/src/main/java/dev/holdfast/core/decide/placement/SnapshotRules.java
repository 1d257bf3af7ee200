package dev.holdfast.core.decide.placement;

import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.StoredText;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.event.StorageEvent;
import dev.holdfast.core.fold.SnapshotFold;
import dev.holdfast.core.guest.RequestedState;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.NodeState;
import dev.holdfast.core.volume.NamedSnapshot;
import dev.holdfast.core.volume.VolumeReplacement;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Snapshots that people take, and rollbacks to them. The sentences are stored: never reword them. */
public final class SnapshotRules {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,39}");
    private static final int LONGEST_ID = 64;

    private SnapshotRules() {}

    public static Answer answer(Turn turn, GuestState guest, OperatorCommand command) {
        if (guest.removing()) {
            return Answer.no(guest.name() + " is being removed");
        }
        String who = StoredText.of(command.who());
        return switch ((OperatorCommand.SnapshotCommand) command.request()) {
            case OperatorCommand.TakeSnapshot take ->
                command.id().length() > LONGEST_ID
                        ? Answer.no("the command's id must have at most " + LONGEST_ID + " characters")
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
            return Answer.no("the name '" + StoredText.of(wanted.name())
                    + "' must be 1 to 40 letters, digits, '.', '_' or '-', for example before-update");
        }
        if (guest.snapshot(wanted.name()).isPresent()) {
            return Answer.no(
                    guest.name() + " already has a snapshot " + wanted.name() + "; delete it, or choose another name");
        }
        if (guest.snapshots().size() >= NamedSnapshot.MOST) {
            return Answer.no(
                    guest.name() + " has " + NamedSnapshot.MOST + " snapshots, which is the limit; delete one first");
        }
        if (guest.replacement() != null) {
            return Answer.no("the volume of " + guest.name() + " is replaced at its next start; start it first");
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

    /** As for a move, but nothing is promoted. The other targets get it when the guest runs again. */
    private static Answer takeStopped(Turn turn, GuestState guest) {
        if (guest.lastWriter() == null) {
            return Answer.no(guest.name() + " has never run, so it has no volume yet");
        }
        ClusterState state = turn.state();
        NodeState writer = state.node(guest.lastWriter().node());
        if (!writer.isLive()
                || !guest.hasNewestVolumeOn(writer.name())
                || guest.asideAsked().containsKey(writer.name())) {
            return Answer.no("the newest volume of " + guest.name() + " is not available on " + writer.name()
                    + "; start the guest first");
        }
        Optional<NodeState> target = state.settings().nodes().stream()
                .filter(node -> !node.equals(writer.name())
                        && guest.spec().replication().isTarget(node))
                .map(state::node)
                .filter(NodeState::isLive)
                .findFirst();
        if (target.isEmpty()) {
            return Answer.no(
                    "no other node can receive a snapshot of the stopped " + guest.name() + "; start the guest first");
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
        return Answer.yes(writer.name() + " takes a snapshot of " + guest.name() + " and sends it to "
                + target.get().name());
    }

    /** A report about a guest that has named snapshots. */
    static void hear(Turn turn, GuestState guest, ReplicaReport report) {
        if (report instanceof ReplicaReport.Replicated replicated) {
            turn.observe(state -> SnapshotFold.replicated(state, guest.name(), replicated));
        }
        boolean ofStopped = isStopped(guest) && guest.hasNewestVolumeOn(report.node());
        for (NamedSnapshot wanted :
                guest.snapshots().stream().filter(each -> !each.isTaken()).toList()) {
            switch (report) {
                case ReplicaReport.SnapshotTaken taken
                when wanted.command().equals(taken.command())
                        || ofStopped
                                && taken.last()
                                && taken.snapshot().epoch()
                                        >= guest.lastWriter().epoch() -> name(turn, guest, wanted, taken);
                case ReplicaReport.SnapshotDropped dropped
                when wanted.command().equals(dropped.command()) -> giveUp(turn, guest, wanted, dropped.reason());
                case ReplicaReport.ReplicationFailed failed
                when ofStopped && failed.snapshot() == null -> giveUp(turn, guest, wanted, failed.reason());
                default -> {}
            }
        }
    }

    /** A target may have reported it first. */
    private static void name(Turn turn, GuestState guest, NamedSnapshot wanted, ReplicaReport.SnapshotTaken taken) {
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
                new StorageEvent.SnapshotReleased(
                        guest.name(), wanted.name(), "was not taken: " + StoredText.masked(reason)));
    }

    private static Answer delete(Turn turn, GuestState guest, String name, String who) {
        if (guest.snapshot(name).isEmpty()) {
            return unknown(guest, name);
        }
        if (guest.rollback().filter(name::equals).isPresent()) {
            return Answer.no(guest.name() + " is to start from " + name + "; start it, or run 'guest rollback "
                    + guest.name() + " --cancel'");
        }
        turn.decide(Rule.OPERATOR, new StorageEvent.SnapshotReleased(guest.name(), name, "is deleted by " + who));
        return Answer.yes("snapshot " + name + " of " + guest.name() + " is deleted; later replications free its room");
    }

    private static Answer rollBack(Turn turn, GuestState guest, String name, String who) {
        NamedSnapshot wanted =
                guest.snapshot(name).filter(NamedSnapshot::isTaken).orElse(null);
        if (wanted == null) {
            return unknown(guest, name);
        }
        String obstacle = obstacle(turn.state(), guest);
        if (obstacle != null) {
            return Answer.no(obstacle);
        }
        if (guest.lastWriter() == null
                || !wanted.nodes().contains(guest.lastWriter().node())) {
            return Answer.no(
                    "snapshot " + name + " is only on " + wanted.nodes() + "; move " + guest.name() + " there first");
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
                    GuestEvent.StopGuest.of(guest.name(), running.runner(), false, "it is being rolled back"));
        } else if (guest.phase() instanceof GuestPhase.Errored) {
            turn.decide(Rule.OPERATOR, new GuestEvent.ErrorCleared(guest.name()));
        }
        return Answer.yes(guest.name() + " starts from snapshot " + name
                + (guest.requested() == RequestedState.STARTED ? "" : " next time")
                + "; its present volume is kept as a branch");
    }

    /** A start that is on its way carries the earlier order, and its confirmation would end this one. */
    private static String obstacle(ClusterState state, GuestState guest) {
        if (state.isHalted()) {
            return "no guest can start at present; see 'status'";
        }
        if (guest.replacement() != null && guest.rollback().isEmpty()) {
            return guest.name() + " is to start from a backup; start it first";
        }
        if (guest.phase() instanceof GuestPhase.Starting || guest.destination() != null) {
            return guest.name() + " is starting or moving; ask again in a moment";
        }
        if (!guest.runners().isEmpty()
                && (guest.requested() == RequestedState.IGNORED || guest.phase() instanceof GuestPhase.Errored)) {
            return guest.name() + " may run, and is ignored or in error; stop it first with 'guest disable'";
        }
        return guest.runners().stream()
                        .allMatch(runner -> state.node(runner.node()).isLive())
                ? null
                : guest.name() + " may run on a node that is not live; ask again after its failover";
    }

    private static Answer cancel(Turn turn, GuestState guest, String who) {
        if (guest.rollback().isEmpty()) {
            return Answer.no("no rollback of " + guest.name() + " is waiting");
        }
        if (guest.phase() instanceof GuestPhase.Starting) {
            return Answer.no(guest.name() + " is starting from its snapshot already");
        }
        turn.decide(Rule.OPERATOR, new StorageEvent.RollbackOrdered(guest.name(), who, null));
        return Answer.yes(
                "the rollback of " + guest.name() + " is cancelled, unless a start that failed has carried it out");
    }

    private static Answer unknown(GuestState guest, String name) {
        return Answer.no(guest.name() + " has no snapshot '" + StoredText.of(name) + "'; its snapshots are "
                + guest.snapshots().stream()
                        .filter(NamedSnapshot::isTaken)
                        .map(NamedSnapshot::name)
                        .toList());
    }
}
