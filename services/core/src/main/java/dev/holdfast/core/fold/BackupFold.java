package dev.holdfast.core.fold;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupRetry;
import dev.holdfast.core.backup.BackupWait;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.backup.BackupsEdit;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.guest.BackupPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** One event applied to a guest's backups. A guest has them exactly while its specification says {@code backup:}. */
final class BackupFold {

    private static final Duration REST = Duration.ofHours(1);

    private BackupFold() {}

    /** Nothing that is known of one target holds for another. */
    static Backups declared(Backups known, BackupPolicy before, BackupPolicy next, Duration now) {
        if (next == null) {
            return null;
        }
        if (known == null || before == null || !before.to().equals(next.to())) {
            return BackupsEdit.changed(Backups.NONE, now, _ -> {});
        }
        return next.equals(before)
                ? known
                : BackupsEdit.changed(known, now, edit -> {
                    edit.waiting = null;
                    if (!next.hasTimesOf(before)) {
                        edit.told = null;
                        edit.dueSince = next.at() == null ? null : edit.dueSince;
                    }
                    edit.late &= known.times() != null && known.times().isLate(next, now);
                    if (next.prove() == null || !next.prove().equals(before.prove())) {
                        edit.unprovenSince = null;
                        edit.proofRetry = null;
                    }
                });
    }

    /** Before its first start a guest has no data whose backup could be late. */
    static Backups firstStarted(Backups known, Duration now) {
        return BackupsEdit.changed(known, now, edit -> edit.since = now);
    }

    static Backups apply(Backups known, BackupEvent event, Duration now) {
        return BackupsEdit.changed(known, now, edit -> change(edit, event, now));
    }

    private static void change(BackupsEdit edit, BackupEvent event, Duration now) {
        switch (event) {
            case BackupEvent.BackupRequested e -> {
                edit.request = e.request();
                edit.awaited = new BackupWait(now, null, null);
                edit.waiting = null;
            }
            case BackupEvent.MakeBackup e -> ordered(edit, e.order(), now);
            case BackupEvent.ProveBackup e -> ordered(edit, e.order(), now);
            case BackupEvent.BackupOrderWithdrawn _ -> {
                cameToNothing(edit, now);
                ended(edit, null, now);
            }
            case BackupEvent.BackupWaiting e -> {
                edit.waiting = e.reason();
                edit.waitingKey = e.reasonKey();
            }
            case BackupEvent.BackupTimeNoted e -> told(edit, e.time(), now);
            case BackupEvent.BackupLate _ -> edit.late = true;
            case BackupEvent.BackupFiled e -> {
                made(edit, e);
                ended(edit, e.commandId(), now);
            }
            case BackupEvent.BackupFailureFiled e -> {
                edit.failure = e.failure();
                cameToNothing(edit, now);
                ended(edit, e.commandId(), now);
            }
            case BackupEvent.ProofFiled e -> {
                proved(edit, e.proof(), now);
                ended(edit, e.commandId(), now);
            }
            case BackupEvent.BackupRequestGivenUp _ -> {
                edit.request = null;
                edit.awaited = null;
                edit.waiting = null;
            }
            case BackupEvent.BackupRulesFailed _ -> {
                ended(edit, null, now);
                edit.restUntil = now.plus(REST);
            }
        }
    }

    /** The first time lay before the policy. An earlier one is taken too: a clock that was ahead must not hold up the next ones. */
    private static void told(BackupsEdit edit, Instant time, Duration now) {
        if (edit.told != null && time.isAfter(edit.told)) {
            edit.dueSince = now;
        }
        edit.told = time;
    }

    private static void ordered(BackupsEdit edit, BackupOrder order, Duration now) {
        edit.order = order;
        edit.progress = null;
        edit.waiting = null;
        edit.ordered = now;
        edit.heard = now;
        edit.restUntil = null;
    }

    private static void ended(BackupsEdit edit, String commandId, Duration now) {
        edit.order = null;
        edit.progress = null;
        edit.heard = now;
        if (commandId != null) {
            edit.request = null;
            edit.awaited = null;
        }
    }

    private static void cameToNothing(BackupsEdit edit, Duration now) {
        if (edit.order == null) {
            return;
        }
        if (edit.order.kind() == BackupOrder.Kind.MAKE) {
            edit.makeRetry = BackupRetry.after(edit.makeRetry, edit.order.node(), now);
        } else if (isRegularProof(edit)) {
            edit.proofRetry = BackupRetry.after(edit.proofRetry, edit.order.node(), now);
        }
    }

    /** The proof of a backup that a person named says nothing of the present ones, so it does not move the schedule. */
    private static boolean isRegularProof(BackupsEdit edit) {
        return edit.order == null
                || edit.order.commandId() == null
                || edit.request == null
                || edit.request.backup() == null;
    }

    private static void made(BackupsEdit edit, BackupEvent.BackupFiled filed) {
        edit.recent.add(filed.backup());
        if (edit.recent.size() > Backups.RECENT_KEPT) {
            edit.bad.remove(edit.recent.removeFirst().id());
        }
        edit.made = edit.ordered;
        if (edit.dueSince != null && edit.dueSince.compareTo(edit.ordered) <= 0) {
            edit.dueSince = null;
        }
        if (edit.order != null && edit.order.thorough()) {
            edit.thorough = edit.ordered;
        }
        edit.makeRetry = null;
        edit.failure = null;
        edit.late = false;
        if (filed.target() != null) {
            edit.target = filed.target();
        }
    }

    private static void proved(BackupsEdit edit, Proof proof, Duration now) {
        if (proof.verdict() == Proof.Verdict.NOT_PROVEN) {
            if (edit.unproven == null || edit.unproven.verdict() != Proof.Verdict.FAILED) {
                edit.unproven = proof;
            }
            cameToNothing(edit, now);
            return;
        }
        if (isRegularProof(edit)) {
            edit.proved = edit.ordered;
            edit.verdicts++;
            edit.proofRetry = null;
            edit.unprovenSince = null;
            edit.suspect = null;
        }
        List<String> tried = edit.recent.stream()
                .map(Backup::id)
                .filter(id -> proof.backup() != null && id.startsWith(proof.backup()))
                .toList();
        edit.bad.removeAll(tried);
        if (proof.verdict() == Proof.Verdict.PROVEN) {
            edit.proven = proof;
            edit.unproven = null;
        } else {
            edit.unproven = proof;
            edit.bad.addAll(tried);
            edit.suspect = edit.recent.isEmpty() ? null : edit.recent.getLast().id();
        }
    }
}
