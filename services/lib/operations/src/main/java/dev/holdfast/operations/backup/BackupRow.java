package dev.holdfast.operations.backup;

import dev.holdfast.backup.archive.Archive;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.guest.BackupKeep;
import dev.holdfast.view.backup.BackupFields;
import dev.holdfast.view.backup.BackupLedger.Entry;
import dev.holdfast.view.backup.BackupText;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.Size;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A line of {@code backup list}.
 *
 * @param entry null if the log does not know it, or was not asked
 * @param keep null if it is not known
 * @param incomplete whether it lacks files of its volume
 */
public record BackupRow(
        String guest,
        String target,
        String id,
        Instant dataAt,
        Instant at,
        Entry entry,
        BackupKeep keep,
        Known known,
        boolean incomplete) {

    /** Who knows of a backup. */
    public enum Known {
        BOTH(""),
        LOG_ALONE(""),
        GONE("no longer at the target"),
        STRANGE("NOT ON THE LOG"),
        TARGET_ALONE("");

        private final String note;

        Known(String note) {
            this.note = note;
        }
    }

    public static BackupRow of(Entry entry, BackupKeep keep, Known known) {
        Backup backup = entry.backup();
        return new BackupRow(
                entry.guest(),
                backup.target(),
                backup.id(),
                backup.dataAt(),
                backup.at(),
                entry,
                keep,
                known,
                backup.isIncomplete());
    }

    public static BackupRow of(String guest, String target, Archive.Listed listed, Known known) {
        return new BackupRow(
                guest, target, listed.id(), listed.dataAt(), listed.at(), null, null, known, listed.incomplete());
    }

    /** What the log and a target know of one guest there. */
    public static List<BackupRow> compared(
            String guest, String target, List<Entry> entries, BackupKeep keep, List<Archive.Listed> listed) {
        Map<String, Archive.Listed> left =
                listed.stream().collect(Collectors.toMap(Archive.Listed::id, one -> one, (one, _) -> one));
        List<BackupRow> rows = new ArrayList<>();
        entries.forEach(entry ->
                rows.add(of(entry, keep, left.remove(entry.backup().id()) == null ? Known.GONE : Known.BOTH)));
        left.values().forEach(strange -> rows.add(of(guest, target, strange, Known.STRANGE)));
        return rows;
    }

    public static Listing<BackupRow> listing(Instant now) {
        return new Listing<>(BackupRow::fields)
                .column("GUEST", BackupRow::guest)
                .column("TARGET", BackupRow::target)
                .column("BACKUP", row -> Backup.shortId(row.id()))
                .column("DATA OF", row -> BackupText.time(row.dataAt()))
                .column("AGE", row -> row.dataAt() == null ? null : BackupText.age(row.dataAt(), now))
                .column(
                        "SIZE",
                        row -> row.fromLog(entry -> Size.of(entry.backup().bytes())))
                .column(
                        "ADDED",
                        row -> row.fromLog(entry -> Size.of(entry.backup().added())))
                .column(
                        "PROVEN",
                        row -> row.fromLog(entry ->
                                entry.verdict().map(proof -> proven(proof, now)).orElse("no")))
                .column("NOTE", BackupRow::note);
    }

    private String note() {
        return Stream.of(
                        incomplete ? "INCOMPLETE" : "",
                        entry != null && entry.removal() != null ? "of a removed guest" : "",
                        known.note)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static String proven(Proof proof, Instant now) {
        return (proof.verdict() == Proof.Verdict.FAILED ? "FAILED " : "") + BackupText.age(proof.at(), now) + " ago";
    }

    private String fromLog(Function<Entry, String> text) {
        return entry == null ? null : text.apply(entry);
    }

    private Fields fields() {
        return switch (known) {
            case BOTH -> BackupFields.listed(entry, keep, true);
            case LOG_ALONE -> BackupFields.listed(entry, keep, null);
            case GONE -> BackupFields.listed(entry, keep, false);
            case STRANGE -> BackupFields.unknown(guest, target, id, dataAt, at).and("incomplete", incomplete);
            case TARGET_ALONE ->
                BackupFields.unknown(guest, target, id, dataAt, at)
                        .and("onLog", null)
                        .and("incomplete", incomplete);
        };
    }
}
