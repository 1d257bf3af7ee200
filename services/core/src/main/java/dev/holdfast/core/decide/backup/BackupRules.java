package dev.holdfast.core.decide.backup;

import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.GuestSpec;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.message.ReplicaReport;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.BackupObservation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.state.Observation;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * Where backups enter a turn; see docs/protocol-extensions.md. Orders are looked at once in a second of log time, and not at all while no
 * guest is backed up. An error in these rules concerns one guest's backups and nothing else.
 */
public final class BackupRules {

    /** Requests first, then whoever has had no order for longest. */
    private static final Comparator<GuestState> IN_TURN = Comparator.comparing(
                    (GuestState guest) -> guest.backups().request() == null)
            .thenComparing(guest -> guest.backups().times().ordered());

    private BackupRules() {}

    /** Before the guests take their steps, one of which may be that a guest is forgotten. */
    public static void afterInput(Turn turn) {
        if (turn.input().heartbeatLog() || !turn.state().hasBackups()) {
            return;
        }
        for (GuestState guest : backedUp(turn.state())) {
            if (guest.removing()) {
                BackupOrders.cancel(turn, guest.name(), Reason.of("backup-of-removed-guest", "the guest is removed"));
            } else if (turn.input().body() instanceof BackupReport report
                    && report.guest().equals(guest.name())) {
                attempt(turn, guest.name(), () -> BackupReports.take(turn, guest, report));
            } else if (turn.input().body() instanceof ReplicaReport report
                    && report.guest().equals(guest.name())) {
                attempt(turn, guest.name(), () -> replicaNews(turn, guest, report));
            }
        }
    }

    private static void replicaNews(Turn turn, GuestState guest, ReplicaReport report) {
        if (report instanceof ReplicaReport.Replicated arrived
                && arrived.snapshot().equals(guest.replicas().get(arrived.node()))) {
            Duration age =
                    BackupNodes.ageByOwner(turn.state(), arrived.snapshot()).orElse(Duration.ZERO);
            turn.observe(state -> BackupObservation.replicated(state, guest.name(), arrived.node(), age));
        }
        if (report instanceof ReplicaReport.SnapshotTaken taken
                && BackupNodes.usesOwnSnapshots(turn.state(), guest, taken.node())) {
            Duration age =
                    BackupNodes.ageByOwner(turn.state(), taken.snapshot()).orElse(Duration.ZERO);
            turn.observe(state -> BackupObservation.replicated(state, guest.name(), taken.node(), age));
        }
        BackupRequests.snapshotNews(turn, guest, report);
    }

    /** @param known null for a new guest */
    public static void beforeDeclaring(Turn turn, GuestState known, GuestSpec next) {
        if (known == null || !isBackedUp(known)) {
            return;
        }
        if (next.backup() == null) {
            BackupOrders.cancel(
                    turn, known.name(), Reason.of("backups-turned-off", "the guest is no longer backed up"));
        } else if (!next.backup().to().equals(known.spec().backup().to())) {
            BackupOrders.cancel(
                    turn,
                    known.name(),
                    Reason.of(
                            "backup-target-changed",
                            "its target is %s now",
                            next.backup().to()));
        }
    }

    /** @param before the clock before alerts were looked at, which move it while they are on */
    public static void run(Turn turn, Duration before) {
        if (!turn.input().heartbeatLog() || !turn.state().hasBackups()) {
            return;
        }
        if (turn.state().attention().isIdle()) {
            turn.observe(Observation::alertClock);
        }
        Duration now = turn.state().clock().now();
        if (now.equals(before)) {
            return;
        }
        backedUp(turn.state()).stream()
                .filter(guest -> !guest.removing() && !guest.backups().times().rests(now))
                .sorted(IN_TURN)
                .map(GuestState::name)
                .forEach(name -> attempt(turn, name, () -> BackupOrders.review(turn, name)));
    }

    /** The message of an exception may differ between runs, and a replay compares the reason. */
    static void attempt(Turn turn, String guest, Runnable steps) {
        turn.attempt(
                steps,
                Rule.BACKUP,
                e -> new BackupEvent.BackupRulesFailed(guest, e.getClass().getName()));
        if (turn.state()
                .guests()
                .get(guest)
                .backups()
                .times()
                .rests(turn.state().clock().now())) {
            BackupRequests.giveUp(turn, guest, BackupRequests.RESTING);
        }
    }

    public static boolean isBackedUp(GuestState guest) {
        return guest.backups() != null
                && guest.backups().times() != null
                && guest.spec().backup() != null;
    }

    private static List<GuestState> backedUp(ClusterState state) {
        return state.guests().values().stream().filter(BackupRules::isBackedUp).toList();
    }
}
