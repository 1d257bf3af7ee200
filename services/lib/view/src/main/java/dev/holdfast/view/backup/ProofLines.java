package dev.holdfast.view.backup;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.view.backup.BackupLedger.Filed;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.Span;

/** The tables of {@code backup proofs}. */
public final class ProofLines {

    /** One line for each proof. */
    public static final Listing<Filed<Proof>> RECEIPTS = new Listing<Filed<Proof>>(
                    filed -> BackupFields.of(filed.guest(), filed.what()).and("decision", filed.decision()))
            .column("DECISION", filed -> String.valueOf(filed.decision()))
            .column("ENDED", filed -> BackupText.time(filed.what().at()))
            .column("GUEST", Filed::guest)
            .column("PROOF", filed -> BackupText.verdict(filed.what().verdict()))
            .column(
                    "BACKUP",
                    filed -> filed.what().backup() == null
                            ? null
                            : Backup.shortId(filed.what().backup()))
            .column("DATA AGE", filed -> dataAge(filed.what()))
            .column("RESTORE", filed -> Span.of(filed.what().restoreTook()))
            .column("ANSWER", filed -> Span.of(filed.what().answerTook()))
            .column("NODE", filed -> filed.what().node())
            .column("DETAIL", filed -> filed.what().detail());

    /** One line for each guest. */
    public static final Listing<ProofReport.Guest> SUMMARY = new Listing<>(ProofLines::fields)
            .column("GUEST", ProofReport.Guest::name)
            .column("BACKUPS", guest -> String.valueOf(guest.backups()))
            .column("FAILED BACKUPS", guest -> String.valueOf(guest.failedBackups()))
            .column("PROOFS PASSED", guest -> String.valueOf(guest.count(Proof.Verdict.PROVEN)))
            .column("FAILED", guest -> String.valueOf(guest.count(Proof.Verdict.FAILED)))
            .column("NOT TRIED", guest -> String.valueOf(guest.count(Proof.Verdict.NOT_PROVEN)))
            .column("LONGEST GAP", ProofLines::gap);

    private ProofLines() {}

    /** How old the data was when the proof ended; a dash if that is not known. */
    static String dataAge(Proof proof) {
        return proof.dataAt() == null ? "-" : BackupText.age(proof.dataAt(), proof.at());
    }

    static String gap(ProofReport.Guest guest) {
        return BackupText.span(guest.gap().length()) + (guest.count(Proof.Verdict.PROVEN) == 0 ? ", none passed" : "");
    }

    private static Fields fields(ProofReport.Guest guest) {
        return Fields.of("guest", guest.name())
                .and("backups", guest.backups())
                .and("failedBackups", guest.failedBackups())
                .and("proven", guest.count(Proof.Verdict.PROVEN))
                .and("failed", guest.count(Proof.Verdict.FAILED))
                .and("notProven", guest.count(Proof.Verdict.NOT_PROVEN))
                .and("longestGapMs", guest.gap().length());
    }
}
