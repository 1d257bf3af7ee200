package dev.holdfast.core.decide.backup;

import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupRequest;
import dev.holdfast.core.backup.BackupWait;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.decide.Answer;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.GuestEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.node.Runner;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.BackupObservation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestPhase;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.text.StoredText;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;

/** A person's request for a backup or a proof, from its answer to its order. */
public final class BackupRequests {

    static final Reason RESTING =
            Reason.of("backups-resting", "its backups rest for an hour after an internal error; ask again then");

    /** A request that has no order after so long is given up. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(30);

    /** The epoch in {@link BackupWait#asked} while the guest moves, and no run can be asked. */
    private static final long AFTER_THE_MOVE = -1;

    private BackupRequests() {}

    public static Answer answer(Turn turn, GuestState guest, OperatorCommand command) {
        String name = guest.name();
        if (!BackupRules.isBackedUp(guest)) {
            return Answer.no(Reason.of(
                    "not-backed-up",
                    "%s is not backed up; name a target with 'guest set %1$s backup.to=TARGET'",
                    name));
        }
        AtomicReference<Answer> answer =
                new AtomicReference<>(Answer.no(Reason.of("about-guest", "%s: %s", name, RESTING)));
        if (!guest.backups().times().rests(turn.state().clock().now())) {
            BackupRules.attempt(turn, name, () -> answer.set(take(turn, guest, command)));
        }
        return answer.get();
    }

    private static Answer take(Turn turn, GuestState guest, OperatorCommand command) {
        BackupRequest request = command.request() instanceof OperatorCommand.RequestProof(String _, String id)
                ? new BackupRequest(
                        BackupOrder.Kind.PROVE, command.id(), id == null ? null : id.toLowerCase(Locale.ROOT))
                : new BackupRequest(BackupOrder.Kind.MAKE, command.id(), null);
        Reason refusal = refusalOf(turn.state(), guest, request);
        if (refusal != null) {
            return Answer.no(refusal);
        }
        turn.decide(
                Rule.OPERATOR, new BackupEvent.BackupRequested(guest.name(), request, StoredText.of(command.who())));
        if (request.kind() == BackupOrder.Kind.PROVE) {
            return Answer.yes(Reason.of("proof-accepted", "a backup of %s is restored and tested", guest.name()));
        }
        if (StoppedBackup.isStopped(guest)) {
            StoppedBackup.ask(turn, guest);
        } else if (isMoving(turn.state(), guest)) {
            askAfterTheMove(turn, guest);
        } else {
            replicateNow(turn, guest, command.id());
        }
        return Answer.yes(Reason.of(
                "backup-accepted",
                "%s is replicated now, and then backed up to %s",
                guest.name(),
                guest.spec().backup().to()));
    }

    private static Reason refusalOf(ClusterState state, GuestState guest, BackupRequest request) {
        if (guest.removing()) {
            return Reason.of("being-removed", "%s is being removed", guest.name());
        }
        if (BackupOrders.blockerOf(state) != null) {
            return Reason.of("backups-blocked", "%s; ask again when that is over", BackupOrders.blockerOf(state));
        }
        if (guest.backups().request() != null) {
            return Reason.of(
                    "request-open",
                    "an earlier request for a backup or a proof of %s is still open; ask again when it has ended",
                    guest.name());
        }
        return request.kind() == BackupOrder.Kind.MAKE
                ? refusalOfBackup(state, guest)
                : refusalOfProof(state, guest, request.backup());
    }

    private static Reason refusalOfBackup(ClusterState state, GuestState guest) {
        String name = guest.name();
        if (guest.lastWriter() == null) {
            return Reason.of("no-data", "%s has never run, so it has no data; start it with 'guest start %1$s'", name);
        }
        Reason refusal = refusalOfSource(state, guest);
        if (refusal != null) {
            return refusal;
        }
        if (guest.replication().isPaused()) {
            return Reason.of(
                    "backup-needs-replication",
                    "the replication of %s is paused, and a backup needs a new replica; run 'replicate resume %1$s' first",
                    name);
        }
        return BackupNodes.receivers(state, guest).isEmpty()
                ? Reason.of(
                        "no-receiver",
                        "no node that gets replicas of %s is live and in service; bring one back and ask again",
                        name)
                : null;
    }

    private static Reason refusalOfSource(ClusterState state, GuestState guest) {
        String name = guest.name();
        if (guest.phase() instanceof GuestPhase.Running running) {
            String owner = running.runner().node();
            return state.node(owner).isLive()
                    ? null
                    : Reason.of(
                            "backup-source-not-live",
                            "%s ran on %s, which is not live; ask again when it runs",
                            name,
                            owner);
        }
        if (isMoving(state, guest)) {
            return null;
        }
        if (!StoppedBackup.isStopped(guest)) {
            return Reason.of(
                    "backup-source-changing",
                    "%s is neither running nor stopped; ask again when it is one of the two ('status' shows it)",
                    name);
        }
        return StoppedBackup.hasItsVolume(state, guest)
                ? null
                : Reason.of(
                        "backup-source-gone",
                        "%s wrote last on %s, which is not live or has lost that volume; bring the node back "
                                + "or start the guest, and ask again",
                        name,
                        guest.lastWriter().node());
    }

    private static Reason refusalOfProof(ClusterState state, GuestState guest, String id) {
        if (id == null && guest.backups().recent().isEmpty()) {
            return Reason.of(
                    "no-backup",
                    "the log knows no backup of %s at %s; make one with 'backup now %1$s', or name one with --backup",
                    guest.name(),
                    guest.spec().backup().to());
        }
        if (id != null && !BackupReports.isId(id)) {
            return Reason.of(
                    "invalid-backup-id",
                    "'%s' is no id of a backup; give 4 to 64 hex digits, as 'backup list' shows them",
                    StoredText.of(id));
        }
        Reason obstacle = BackupNodes.forProof(state, guest).obstacle();
        return obstacle == null
                ? null
                : Reason.of("no-proof-now", "%s: %s; 'status' shows the nodes", guest.name(), obstacle);
    }

    private static boolean isMoving(ClusterState state, GuestState guest) {
        return state.hasRules(RulesVersion.V5)
                && guest.isWanted()
                && (guest.move() != null || guest.openMigration().isPresent());
    }

    private static void askAfterTheMove(Turn turn, GuestState guest) {
        Runner nobody = new Runner(guest.lastWriter().node(), guest.lastWriter().incarnation(), AFTER_THE_MOVE);
        turn.observe(state -> BackupObservation.awaited(state, guest.name(), nobody, null));
    }

    private static void replicateNow(Turn turn, GuestState guest, String command) {
        Runner runner = ((GuestPhase.Running) guest.phase()).runner();
        turn.decide(
                Rule.BACKUP,
                new GuestEvent.ReplicateNow(
                        guest.name(), runner.epoch(), runner.node(), runner.incarnation(), command));
        turn.observe(state -> BackupObservation.awaited(state, guest.name(), runner, null));
    }

    /** Only the snapshot that names the command is known to be taken after it. */
    static void snapshotNews(Turn turn, GuestState guest, ReplicaReport report) {
        BackupWait wait = guest.backups().times().request();
        if (wait == null || wait.asked() == null || !wait.asked().node().equals(report.node())) {
            return;
        }
        if (StoppedBackup.isAwaited(wait)) {
            StoppedBackup.news(turn, guest, wait, report);
        } else if (wait.needs() == null) {
            newsOfRun(turn, guest, wait, report);
        }
    }

    private static void newsOfRun(Turn turn, GuestState guest, BackupWait wait, ReplicaReport report) {
        String command = guest.backups().request().commandId();
        if (report instanceof ReplicaReport.SnapshotTaken taken
                && command.equals(taken.command())
                && taken.snapshot().epoch() == wait.asked().epoch()) {
            turn.observe(state -> BackupObservation.awaited(state, guest.name(), wait.asked(), taken.snapshot()));
        } else if (report instanceof ReplicaReport.SnapshotDropped dropped
                && command.equals(dropped.command())
                && dropped.epoch() == wait.asked().epoch()) {
            boolean hasRunEnded = !(guest.phase() instanceof GuestPhase.Running running
                    && running.runner().equals(wait.asked()));
            if (isMoving(turn.state(), guest)
                    || turn.state().hasRules(RulesVersion.V5) && guest.isWanted() && hasRunEnded) {
                askAfterTheMove(turn, guest);
                return;
            }
            giveUp(
                    turn,
                    guest.name(),
                    Reason.of(
                            "backup-snapshot-failed",
                            "no snapshot could be taken (%s); ask again",
                            BackupReports.text(dropped.reason())));
        }
    }

    /** The run that was asked for a snapshot may end before it has taken one: then the next run is asked. */
    static void followUp(Turn turn, GuestState guest) {
        BackupWait wait = guest.backups().times().request();
        if (wait == null || wait.asked() == null || wait.needs() != null) {
            return;
        }
        if (guest.phase() instanceof GuestPhase.Running running) {
            if (!running.runner().equals(wait.asked())
                    && !isMoving(turn.state(), guest)
                    && BackupOrders.blockerOf(turn.state()) == null) {
                replicateNow(turn, guest, guest.backups().request().commandId());
            }
        } else if (StoppedBackup.isAwaited(wait)) {
            StoppedBackup.followUp(turn, guest, wait);
        } else if (!guest.isWanted() && guest.runners().isEmpty()) {
            giveUp(
                    turn,
                    guest.name(),
                    Reason.of("stopped-before-snapshot", "the guest stopped before a snapshot was taken; ask again"));
        }
    }

    /** Whether there is a request that has had its time, unless an order for it is under way after all. */
    static boolean isOverdue(ClusterState state, String guest) {
        Backups backups = state.guests().get(guest).backups();
        boolean isUnderWay = backups.order() != null && backups.order().commandId() != null;
        return backups.request() != null
                && !isUnderWay
                && state.clock().now().minus(backups.times().request().since()).compareTo(LONGEST_WAIT) >= 0;
    }

    /** Does nothing if there is no request. */
    static void giveUp(Turn turn, String guest, Reason reason) {
        BackupRequest request = turn.state().guests().get(guest).backups().request();
        if (request != null) {
            turn.decide(
                    Rule.BACKUP,
                    reason,
                    text -> new BackupEvent.BackupRequestGivenUp(guest, request.commandId(), text));
        }
    }
}
