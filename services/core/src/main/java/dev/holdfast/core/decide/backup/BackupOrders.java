package dev.holdfast.core.decide.backup;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupRequest;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.message.RulesVersion;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.BackupObservation;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.text.StoredText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives and withdraws one guest's orders, by the present state alone. */
public final class BackupOrders {

    private static final Duration LONGEST_SILENCE = Duration.ofMinutes(5);

    /** For so long an order is left to itself: it does not give way to a backup that is due, and does not make one late. */
    private static final Duration UNDISTURBED = Duration.ofMinutes(30);

    private final Turn turn;
    private final String name;

    private BackupOrders(Turn turn, String name) {
        this.turn = turn;
        this.name = name;
    }

    static void review(Turn turn, String guest) {
        BackupOrders orders = new BackupOrders(turn, guest);
        orders.withdrawIfLost();
        orders.noteWhatIsDue();
        BackupRequests.followUp(turn, orders.guest());
        Reason obstacle = orders.orderNext();
        if (obstacle == null) {
            return;
        }
        if (BackupRequests.isOverdue(turn.state(), guest)) {
            BackupRequests.giveUp(
                    turn, guest, Reason.of("request-overdue", "it could not begin in time: %s", obstacle));
        } else if (!turn.isSame(
                obstacle,
                orders.guest().backups().waiting(),
                orders.guest().backups().waitingKey())) {
            turn.decide(
                    Rule.BACKUP, obstacle, text -> new BackupEvent.BackupWaiting(guest, text, turn.keyOf(obstacle)));
        }
    }

    /** Ends the order and the request, if there are any. */
    public static void cancel(Turn turn, String guest, Reason reason) {
        BackupOrder order = turn.state().guests().get(guest).backups().order();
        if (order != null) {
            turn.decide(Rule.BACKUP, reason, text -> new BackupEvent.BackupOrderWithdrawn(guest, order.number(), text));
        }
        BackupRequests.giveUp(turn, guest, reason);
    }

    /** Why nothing is ordered for any guest; null if something may be. */
    static Reason blockerOf(ClusterState state) {
        if (state.frozen() != null) {
            return Reason.of("frozen", "the cluster is frozen");
        }
        if (state.suspended()) {
            return Reason.of("no-quorum", "less than a majority of the voters is live");
        }
        return state.coldStart() == null ? null : Reason.of("cold-start", "the cluster is in a cold start");
    }

    private void withdrawIfLost() {
        BackupOrder order = guest().backups().order();
        if (order == null) {
            return;
        }
        if (!turn.state().node(order.node()).isActing(order.incarnation())
                || !turn.state().isNode(order.node())) {
            withdraw(guest(), Reason.of("backup-node-gone", "%s is gone or has restarted", order.node()));
        } else if (schedule().isOver(LONGEST_SILENCE, schedule().times().heard())) {
            withdraw(
                    guest(),
                    Reason.of(
                            "backup-node-silent",
                            "%s has reported nothing for %s",
                            order.node(),
                            StoredText.span(LONGEST_SILENCE)));
        }
    }

    private void withdraw(GuestState of, Reason reason) {
        BackupOrder order = of.backups().order();
        turn.decide(Rule.BACKUP, reason, text -> new BackupEvent.BackupOrderWithdrawn(of.name(), order.number(), text));
        if (order.commandId() != null && BackupRequests.isOverdue(turn.state(), of.name())) {
            BackupRequests.giveUp(turn, of.name(), reason);
        }
    }

    private void noteWhatIsDue() {
        BackupSchedule schedule = schedule();
        Backups backups = schedule.backups();
        boolean isAtWork = backups.order() != null
                && !schedule.isOver(UNDISTURBED, backups.times().ordered());
        if (!backups.late() && !isAtWork && hasData() && backups.times().isLate(schedule.policy(), schedule.now())) {
            turn.decide(Rule.BACKUP, new BackupEvent.BackupLate(name));
        }
        if (backups.times().unprovenSince() == null && schedule.isProofDue()) {
            turn.observe(state -> BackupObservation.proofDue(state, name));
        }
    }

    /** Returns why the first of what is wanted cannot be ordered; null if nothing waits but for the guest's own order. */
    private Reason orderNext() {
        Reason first = null;
        for (BackupOrder.Kind kind : wanted()) {
            BackupOrder open = guest().backups().order();
            if (open != null && !givesWay(guest(), kind)) {
                return null;
            }
            Reason obstacle = blockerOf(turn.state()) == null ? tryToOrder(kind) : blockerOf(turn.state());
            if (obstacle == null) {
                return null;
            }
            first = first == null ? obstacle : first;
        }
        return first;
    }

    private List<BackupOrder.Kind> wanted() {
        BackupSchedule schedule = schedule();
        BackupRequest request = schedule.backups().request();
        BackupOrder open = schedule.backups().order();
        if (request != null && (open == null || open.commandId() == null)) {
            return List.of(request.kind());
        }
        List<BackupOrder.Kind> due = new ArrayList<>();
        if (hasData() && schedule.isBackupDue()) {
            due.add(BackupOrder.Kind.MAKE);
        }
        if (open == null && schedule.mayTryProof()) {
            due.add(BackupOrder.Kind.PROVE);
        }
        return schedule.isProofFirst() ? due.reversed() : due;
    }

    /** Only a proof gives way: a regular one to what a person waits for, and any long one to a backup that is overdue. */
    private boolean givesWay(GuestState holder, BackupOrder.Kind to) {
        BackupOrder order = holder.backups().order();
        if (order.kind() != BackupOrder.Kind.PROVE) {
            return false;
        }
        if (order.commandId() == null && request(to) != null) {
            return true;
        }
        return to == BackupOrder.Kind.MAKE
                && schedule().isBackupOverdue()
                && schedule().isOver(UNDISTURBED, holder.backups().times().ordered());
    }

    private Reason tryToOrder(BackupOrder.Kind kind) {
        BackupNodes nodes = nodesFor(kind);
        if (nodes.obstacle() != null) {
            return nodes.obstacle();
        }
        Optional<String> chosen = nodes.ranked().stream()
                .filter(node -> BackupNodes.servedBy(turn.state(), node)
                        .filter(other -> !other.name().equals(name))
                        .isEmpty())
                .findFirst()
                .or(() -> nodes.ranked().stream()
                        .filter(node -> givesWay(
                                BackupNodes.servedBy(turn.state(), node).orElseThrow(), kind))
                        .findFirst());
        if (chosen.isEmpty()) {
            return Reason.of("backup-nodes-busy", "each node that could do it works for another guest");
        }
        Reason reason = kind == BackupOrder.Kind.MAKE
                ? Reason.of("gives-way-to-backup", "it gives way to a backup of %s", name)
                : Reason.of("gives-way-to-proof", "it gives way to a requested proof of %s", name);
        if (guest().backups().order() != null) {
            withdraw(guest(), reason);
        }
        BackupNodes.servedBy(turn.state(), chosen.get()).ifPresent(other -> withdraw(other, reason));
        if (kind == BackupOrder.Kind.MAKE && turn.state().hasRules(RulesVersion.V3)) {
            keepRhythm();
        }
        turn.decide(Rule.BACKUP, kind == BackupOrder.Kind.MAKE ? make(chosen.get()) : prove(chosen.get()));
        return null;
    }

    /** A backup before its time does not move the next one. */
    private void keepRhythm() {
        Duration regular = schedule().isItsTime() ? null : schedule().times().lastRegular();
        turn.observe(state -> BackupObservation.countsFrom(state, name, regular));
    }

    private BackupNodes nodesFor(BackupOrder.Kind kind) {
        if (kind == BackupOrder.Kind.PROVE) {
            return BackupNodes.forProof(turn.state(), guest());
        }
        return request(kind) == null
                ? BackupNodes.forBackup(turn.state(), guest())
                : BackupNodes.forRequest(
                        turn.state(), guest(), schedule().times().request().needs());
    }

    private BackupEvent make(String node) {
        BackupRequest request = request(BackupOrder.Kind.MAKE);
        return new BackupEvent.MakeBackup(
                name,
                new BackupOrder(
                        turn.state().decisions() + 1,
                        BackupOrder.Kind.MAKE,
                        node,
                        turn.state().node(node).incarnation(),
                        schedule().policy().to(),
                        newest(),
                        BackupNodes.sourceOn(turn.state(), guest(), node),
                        BackupNodes.age(turn.state(), guest(), node),
                        schedule().isThoroughDue(),
                        request == null ? null : request.commandId()));
    }

    private BackupEvent prove(String node) {
        BackupRequest request = request(BackupOrder.Kind.PROVE);
        return new BackupEvent.ProveBackup(
                name,
                new BackupOrder(
                        turn.state().decisions() + 1,
                        BackupOrder.Kind.PROVE,
                        node,
                        turn.state().node(node).incarnation(),
                        schedule().policy().to(),
                        request == null || request.backup() == null ? newest() : request.backup(),
                        null,
                        null,
                        request == null && schedule().takesAnOlderBackup(),
                        request == null ? null : request.commandId()));
    }

    /** Null unless a person asked for that. */
    private BackupRequest request(BackupOrder.Kind kind) {
        BackupRequest request = guest().backups().request();
        return request != null && request.kind() == kind ? request : null;
    }

    private String newest() {
        return guest().backups().newest().map(Backup::id).orElse(null);
    }

    private boolean hasData() {
        return guest().lastWriter() != null;
    }

    private BackupSchedule schedule() {
        return BackupSchedule.of(turn.state(), guest());
    }

    private GuestState guest() {
        return turn.state().guests().get(name);
    }
}
