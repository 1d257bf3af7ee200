package dev.holdfast.view.backup;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.guest.BackupKeep;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.view.output.Fields;
import java.time.Instant;

/** Backups and proofs for programs. Free text is masked. */
public final class BackupFields {

    private BackupFields() {}

    public static Fields of(String guest, Backup backup) {
        return facts(guest, backup)
                .and("remarks", Passwords.masked(backup.remarks()))
                .and("leftOut", backup.isIncomplete() ? Passwords.masked(backup.leftOut()) : null);
    }

    /** A receipt. */
    public static Fields of(String guest, Proof proof) {
        return Fields.of("guest", guest)
                .and("verdict", proof.verdict())
                .and("backup", proof.backup())
                .and("target", proof.target())
                .and("node", proof.node())
                .and("dataAt", proof.dataAt())
                .and("at", proof.at())
                .and("bytes", proof.bytes())
                .and("restoreMs", proof.restoreTook())
                .and("answerMs", proof.answerTook())
                .and("detail", Passwords.masked(proof.detail()));
    }

    public static Fields of(String guest, BackupFailure failure) {
        return Fields.of("guest", guest)
                .and("kind", failure.kind())
                .and("node", failure.node())
                .and("reason", Passwords.masked(failure.reason()))
                .and("at", failure.at());
    }

    public static Fields of(BackupProgress progress) {
        return Fields.of("step", Passwords.masked(progress.step()))
                .and("done", progress.done())
                .and("total", progress.total());
    }

    /**
     * A line of {@code backup list -o json}, as {@link BackupListFile} reads it.
     *
     * @param keep null if it is not known
     * @param atTarget whether the target has it; null if the target was not asked
     */
    public static Fields listed(BackupLedger.Entry entry, BackupKeep keep, Boolean atTarget) {
        Proof verdict = entry.verdict().orElse(null);
        return facts(entry.guest(), entry.backup())
                .and("repository", entry.repository())
                .and("decision", entry.decision())
                .and("requested", entry.requested())
                .and("onLog", true)
                .and("atTarget", atTarget)
                .and("keep", keep == null ? null : keep(keep))
                .and(
                        "removedBy",
                        entry.removal() == null ? null : entry.removal().decision())
                .and(
                        "removedKeep",
                        entry.removal() == null || entry.removal().keep() == null
                                ? null
                                : keep(entry.removal().keep()))
                .and("verdict", verdict == null ? null : verdict.verdict())
                .and("provenAt", verdict != null && verdict.verdict() == Proof.Verdict.PROVEN ? verdict.at() : null)
                .and(
                        "proofs",
                        entry.proofs().stream()
                                .map(filed -> Fields.of("verdict", filed.what().verdict())
                                        .and("at", filed.what().at())
                                        .and("decision", filed.decision()))
                                .toList());
    }

    /** A line of {@code backup list -o json} for a snapshot that only the target lists. Whoever made it chose its times. */
    public static Fields unknown(String guest, String target, String id, Instant dataAt, Instant at) {
        return Fields.of("guest", guest)
                .and("target", target)
                .and("id", id)
                .and("dataAt", dataAt)
                .and("at", at)
                .and("onLog", false)
                .and("atTarget", true);
    }

    static Fields keep(BackupKeep keep) {
        return Fields.of("dailyMs", keep.daily()).and("weeklyMs", keep.weekly()).and("monthlyMs", keep.monthly());
    }

    private static Fields facts(String guest, Backup backup) {
        return Fields.of("guest", guest)
                .and("target", backup.target())
                .and("id", backup.id())
                .and("node", backup.node())
                .and("dataAt", backup.dataAt())
                .and("at", backup.at())
                .and("files", backup.files())
                .and("bytes", backup.bytes())
                .and("addedBytes", backup.added())
                .and("first", backup.first())
                .and("tookMs", backup.took())
                .and("engine", backup.engine())
                .and("incomplete", backup.isIncomplete());
    }
}
