package dev.holdfast.view.backup;

import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupCalendar;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.BackupTimes;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.text.PlainText;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Size;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How the backups of a guest with {@code backup:} stand at one moment.
 *
 * @param now wall time; no decision depends on it
 * @param logTime the same moment by the clock of {@link BackupTimes}
 */
public record GuestBackups(
        String guest, BackupPolicy policy, Backups backups, Instant now, Duration logTime, Secrets secrets) {

    /** {@code backup 14 h old, proven 3 days ago}: the age of the data never stands without its proof. */
    public String summary() {
        String late = backups.late() ? " (late)" : "";
        return backups.newest()
                .map(newest -> "backup " + BackupText.age(newest.dataAt(), now) + " old" + late
                        + (newest.isIncomplete() ? ", INCOMPLETE" : "") + ", " + proof())
                .orElse("no backup yet" + late);
    }

    private String proof() {
        if (hasFailedProof()) {
            return isFailed(backups.unproven())
                    ? "proof FAILED " + ago(backups.unproven().at())
                    : "its proof FAILED";
        }
        if (backups.proven() == null) {
            return policy.prove() == null ? "proofs are off" : "never proven";
        }
        return "proven " + ago(backups.proven().at()) + (policy.prove() == null ? ", proofs are off" : "");
    }

    /** A proof of an older backup that passed does not make up for the newest. */
    boolean hasFailedProof() {
        return isFailed(backups.unproven())
                || backups.newest().filter(backups::hasFailedItsProof).isPresent();
    }

    private static boolean isFailed(Proof proof) {
        return proof != null && proof.verdict() == Proof.Verdict.FAILED;
    }

    /** Whether it has a backup and a proof that passed, and nothing has failed or is late. */
    public boolean isSound() {
        return backups.newest().filter(newest -> !newest.isIncomplete()).isPresent()
                && backups.proven() != null
                && !hasFailedProof()
                && !backups.late()
                && backups.failure() == null
                && overdue().isEmpty();
    }

    /** The newest backup if it is late by the wall clock alone. The schedule counts log time, which stands still with the cluster. */
    private Optional<Backup> overdue() {
        return backups.newest()
                .filter(newest -> !backups.late()
                        && since(newest.at()).compareTo(policy.every().multipliedBy(2)) > 0);
    }

    /** When the next regular backup is due; now if it is. Null if that is not known. */
    private Instant nextAt() {
        BackupTimes times = backups.times();
        if (times == null) {
            return null;
        } else if (times.made() == null || times.dueSince() != null || times.makeRetry() != null) {
            return now;
        } else if (policy.at() != null) {
            return BackupCalendar.of(policy).map(calendar -> calendar.next(now)).orElse(null);
        }
        Duration left = times.lastRegular().plus(policy.every()).minus(logTime);
        return left.isPositive() ? now.plus(left) : now;
    }

    /** {@code 2026-03-02 02:30 Europe/Berlin}, or {@code due now}; null if it is not known. */
    public String next() {
        Instant next = nextAt();
        if (next == null) {
            return backups.times() == null ? null : "unknown zone " + policy.zone();
        }
        return next.equals(now)
                ? "due now"
                : BackupCalendar.of(policy)
                        .map(calendar -> BackupText.time(next, calendar.zone()))
                        .orElseGet(() -> BackupText.time(next));
    }

    /** What the newest run added; null if there is none. */
    public String added() {
        return backups.newest()
                .map(newest -> Size.of(newest.added()) + (newest.first() ? " (first backup)" : ""))
                .orElse(null);
    }

    /** What is under way or waits. */
    public Optional<String> activity() {
        BackupOrder order = backups.order();
        if (order != null) {
            return Optional.of(word(order.kind()) + " under way on node " + order.node()
                    + (backups.progress() == null ? "" : ": " + masked(BackupText.progress(backups.progress()))));
        }
        if (backups.waiting() != null) {
            return Optional.of(BackupText.waiting(masked(backups.waiting())));
        }
        return Optional.ofNullable(backups.request()).map(request -> word(request.kind()) + " requested");
    }

    /** What went wrong last, and is not made up for yet. */
    public List<String> setbacks() {
        List<String> setbacks = new ArrayList<>();
        if (backups.failure() != null) {
            setbacks.add("last backup failed " + ago(backups.failure().at()) + " on node "
                    + backups.failure().node() + ": " + masked(backups.failure().reason()));
        }
        overdue()
                .ifPresent(newest -> setbacks.add("last backup made " + ago(newest.at())
                        + ", and time without a quorum does not count: run 'backup now " + guest + "'"));
        Proof proof = backups.unproven();
        if (proof != null) {
            String which = proof.backup() == null ? "" : " of " + Backup.shortId(proof.backup());
            setbacks.add((isFailed(proof) ? "proof" + which + " failed: " : "not proven " + ago(proof.at()) + ": ")
                    + masked(BackupText.reason(proof)));
        }
        return setbacks;
    }

    /** The field {@code backup} of a guest in {@code status -o json}. */
    Fields fields() {
        Backup newest = backups.newest().orElse(null);
        return Fields.of("summary", summary())
                .and("target", policy.to())
                .and("everyMs", policy.every())
                .and("at", policy.at())
                .and("zone", policy.zone())
                .and("nextAt", nextAt())
                .and("proveMs", policy.prove())
                .and("ageMs", newest == null ? null : since(newest.dataAt()))
                .and(
                        "provenAgeMs",
                        backups.proven() == null ? null : since(backups.proven().at()))
                .and("late", backups.late())
                .and("waiting", backups.waiting() == null ? null : masked(backups.waiting()))
                .and("underWay", underWay())
                .and(
                        "newest",
                        newest == null ? null : BackupFields.of(guest, newest).and("remarks", masked(newest.remarks())))
                .and(
                        "failure",
                        backups.failure() == null
                                ? null
                                : BackupFields.of(guest, backups.failure())
                                        .and("reason", masked(backups.failure().reason())))
                .and("proven", receipt(backups.proven()))
                .and("unproven", receipt(backups.unproven()));
    }

    private Fields underWay() {
        BackupOrder order = backups.order();
        return order == null
                ? null
                : Fields.of("kind", order.kind())
                        .and("node", order.node())
                        .and("progress", backups.progress() == null ? null : BackupFields.of(backups.progress()));
    }

    private Fields receipt(Proof proof) {
        return proof == null ? null : BackupFields.of(guest, proof).and("detail", masked(proof.detail()));
    }

    private Duration since(Instant then) {
        return then.isAfter(now) ? Duration.ZERO : Duration.between(then, now);
    }

    private String ago(Instant then) {
        return BackupText.age(then, now) + " ago";
    }

    private String masked(String text) {
        return PlainText.line(secrets.masked(text));
    }

    private static String word(BackupOrder.Kind kind) {
        return kind == BackupOrder.Kind.MAKE ? "backup" : "proof";
    }
}
