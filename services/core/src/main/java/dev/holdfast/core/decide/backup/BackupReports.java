package dev.holdfast.core.decide.backup;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.backup.OffsiteCopy;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.backup.TargetFacts;
import dev.holdfast.core.decide.Turn;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.Event;
import dev.holdfast.core.event.Rule;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.reason.Reason;
import dev.holdfast.core.state.BackupObservation;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.core.text.StoredText;
import dev.holdfast.core.volume.Snapshot;
import java.time.Instant;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Files what a node reported of its order. Node and target are the order's, and no text is stored without a limit. */
final class BackupReports {

    private static final Pattern ID = Pattern.compile("[0-9a-f]{4,64}");
    private static final int WHOLE_ID = 64;
    private static final int LONGEST_NAME = 128;
    /** Room for a cause and its remedy. */
    private static final int LONGEST_TEXT = 2_000;

    private BackupReports() {}

    static void take(Turn turn, GuestState guest, BackupReport report) {
        if (report instanceof BackupReport.BackupTimeReached reached) {
            note(turn, guest, reached);
        } else {
            answer(turn, guest, report);
        }
    }

    private static void note(Turn turn, GuestState guest, BackupReport.BackupTimeReached reached) {
        if (guest.spec().backup().at() != null
                && turn.state().node(reached.node()).isActing(reached.incarnation())
                && !reached.time().equals(guest.backups().times().told())) {
            turn.decide(Rule.BACKUP, new BackupEvent.BackupTimeNoted(guest.name(), reached.time()));
        }
    }

    /** Only the answer to the open order counts, from the incarnation that was asked. */
    private static void answer(Turn turn, GuestState guest, BackupReport report) {
        BackupOrder order = guest.backups().order();
        boolean isAsked = order != null
                && order.number() == report.order()
                && order.node().equals(report.node())
                && order.incarnation().equals(report.incarnation());
        if (!isAsked) {
            return;
        }
        String name = guest.name();
        boolean makes = order.kind() == BackupOrder.Kind.MAKE;
        switch (report) {
            case BackupReport.BackupUnderWay underWay ->
                turn.observe(state -> BackupObservation.underWay(state, name, bounded(underWay.progress())));
            case BackupReport.BackupMade made when makes -> file(turn, name, order, made);
            case BackupReport.BackupFailed failed
            when makes -> {
                BackupFailure failure = failed.failure();
                turn.decide(Rule.OWN_REPORT, failed(name, order, failure.kind(), failure.reason(), failure.at()));
            }
            case BackupReport.BackupProven proven when !makes -> file(turn, name, order, proven.proof(), true);
            case BackupReport.ProofFailed failed when !makes -> file(turn, name, order, failed.proof(), false);
            default -> {}
        }
    }

    /** Whether it is the id of a backup, or its first digits. */
    static boolean isId(String text) {
        return text != null && ID.matcher(text).matches();
    }

    /** Cut twice: the search for passwords is not given megabytes, and sees whole those that are kept. */
    static String text(String text) {
        return StoredText.of(Passwords.masked(StoredText.of(text, 2 * LONGEST_TEXT)), LONGEST_TEXT);
    }

    private static TargetFacts bounded(TargetFacts facts) {
        OffsiteCopy copy = facts == null ? null : facts.copy();
        return copy == null || copy.trouble() == null
                ? facts
                : facts.with(new OffsiteCopy(copy.at(), copy.lockedUntil(), text(copy.trouble()), copy.seenAt()));
    }

    private static BackupProgress bounded(BackupProgress progress) {
        return new BackupProgress(
                StoredText.masked(text(progress.step())), Math.max(0, progress.done()), Math.max(0, progress.total()));
    }

    private static void file(Turn turn, String guest, BackupOrder order, BackupReport.BackupMade made) {
        Backup backup = made.backup();
        Snapshot replica = backup.replica();
        if (!isId(backup.id())
                || backup.id().length() != WHOLE_ID
                || replica.id().length() > LONGEST_NAME
                || replica.owner().length() > LONGEST_NAME) {
            turn.decide(
                    Rule.OWN_REPORT,
                    Reason.of("invalid-backup-reported", "the node reported a backup with an invalid id"),
                    text -> failed(guest, order, BackupFailure.Kind.OTHER, text, backup.at()));
            return;
        }
        if (!replica.isAtLeast(order.replica())) {
            turn.decide(
                    Rule.OWN_REPORT,
                    Reason.of("older-replica-read", "the node read an older replica than the one ordered"),
                    text -> failed(guest, order, BackupFailure.Kind.SOURCE, text, backup.at()));
            return;
        }
        Backup kept = new Backup(
                backup.id(),
                order.target(),
                order.node(),
                replica,
                backup.dataAt(),
                backup.at(),
                Math.max(0, backup.files()),
                Math.max(0, backup.bytes()),
                Math.max(0, backup.added()),
                backup.first(),
                backup.took(),
                StoredText.of(backup.engine()),
                text(backup.remarks()),
                backup.isIncomplete() ? text(backup.leftOut()) : null);
        turn.decide(
                Rule.OWN_REPORT,
                new BackupEvent.BackupFiled(guest, order.number(), order.commandId(), kept, bounded(made.target())));
    }

    private static BackupEvent failed(
            String guest, BackupOrder order, BackupFailure.Kind kind, String reason, Instant at) {
        return new BackupEvent.BackupFailureFiled(
                guest, order.number(), order.commandId(), new BackupFailure(kind, order.node(), text(reason), at));
    }

    /** A proof passes only if the report's kind and its verdict say so, of the backup that was ordered or of an older one if that was. */
    private static void file(Turn turn, String guest, BackupOrder order, Proof proof, boolean isReportedProven) {
        String id = isId(proof.backup()) ? proof.backup() : null;
        boolean isOrdered = id != null && (order.thorough() || id.startsWith(order.backup()));
        boolean isDoubtful = proof.verdict() == Proof.Verdict.PROVEN && !(isReportedProven && isOrdered);
        Function<String, Event> filed = detail -> new BackupEvent.ProofFiled(
                guest,
                order.number(),
                order.commandId(),
                new Proof(
                        isDoubtful ? Proof.Verdict.NOT_PROVEN : proof.verdict(),
                        id,
                        order.target(),
                        order.node(),
                        proof.dataAt(),
                        proof.at(),
                        Math.max(0, proof.bytes()),
                        proof.restoreTook(),
                        proof.answerTook(),
                        detail));
        if (isDoubtful) {
            turn.decide(
                    Rule.OWN_REPORT,
                    Reason.of("proof-report-unfit", "the node's report does not fit the order"),
                    filed);
        } else {
            turn.decide(Rule.OWN_REPORT, filed.apply(text(proof.detail())));
        }
    }
}
