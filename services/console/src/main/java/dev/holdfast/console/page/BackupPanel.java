package dev.holdfast.console.page;

import dev.holdfast.console.http.Link;
import dev.holdfast.console.live.Reading;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.view.backup.BackupText;
import dev.holdfast.view.backup.GuestBackups;
import dev.holdfast.view.backup.TargetRoom;
import dev.holdfast.view.output.Size;
import dev.holdfast.view.output.Wording;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The backups on the page of a guest. Its texts are masked.
 *
 * @param next when the next backup is due; null if that is not known
 * @param activity what is under way or waits; empty for nothing
 * @param progress of what is under way; null if its size is not known
 * @param rows newest first
 * @param proofs the link to every proof of the year
 */
public record BackupPanel(
        BackupLine line,
        String next,
        String activity,
        BackupProgress progress,
        List<String> setbacks,
        List<Row> rows,
        TargetRoom room,
        String proofs,
        int year) {

    /**
     * One of the recent backups.
     *
     * @param tone of its proof; empty if none is known, and so is {@code proof}
     */
    public record Row(String id, String age, String size, String added, boolean first, String tone, String proof) {}

    static BackupPanel of(GuestBackups guest, Situation situation) {
        Backups backups = guest.backups();
        List<Proof> proofs = proofs(guest, situation.reading());
        int year = situation.at().atZone(ZoneOffset.UTC).getYear();
        boolean isMeasured = backups.order() != null
                && backups.progress() != null
                && backups.progress().total() > 0;
        return new BackupPanel(
                BackupLine.of(guest, situation),
                situation.isOld() ? null : guest.next(),
                guest.activity().map(Wording::capitalized).orElse(""),
                isMeasured && !situation.isOld() ? backups.progress() : null,
                guest.setbacks().stream().map(Wording::capitalized).toList(),
                backups.recent().reversed().stream()
                        .map(backup -> row(backup, backups, proofs, situation.at()))
                        .toList(),
                TargetRoom.of(situation.backups().guests()).stream()
                        .filter(room -> room.target().equals(guest.policy().to()))
                        .findFirst()
                        .orElseThrow(),
                Link.to("/proofs", "year", year, "guest", guest.guest()),
                year);
    }

    /** The state holds the last proofs, and the newest events may hold some more. */
    private static List<Proof> proofs(GuestBackups guest, Reading reading) {
        Stream<Proof> filed = Reading.decisions(reading.events()).stream()
                .flatMap(decision -> decision.event() instanceof BackupEvent.ProofFiled it
                                && it.guest().equals(guest.guest())
                        ? Stream.of(it.proof())
                        : Stream.empty());
        return Stream.concat(
                        filed,
                        Stream.of(guest.backups().proven(), guest.backups().unproven()))
                .filter(proof -> proof != null && proof.verdict() != Proof.Verdict.NOT_PROVEN)
                .toList();
    }

    private static Row row(Backup backup, Backups backups, List<Proof> proofs, Instant now) {
        Optional<Proof> last = proofs.stream()
                .filter(proof -> backup.id().equals(proof.backup()))
                .max(Comparator.comparing(Proof::at));
        boolean hasFailed =
                last.map(proof -> proof.verdict() == Proof.Verdict.FAILED).orElse(backups.hasFailedItsProof(backup));
        String when =
                last.map(proof -> BackupText.age(proof.at(), now) + " ago").orElse("");
        return new Row(
                Backup.shortId(backup.id()),
                BackupText.age(backup.dataAt(), now),
                Size.of(backup.bytes()),
                Size.of(backup.added()),
                backup.first(),
                hasFailed ? "bad" : last.isPresent() ? "ok" : "",
                hasFailed ? ("FAILED " + when).strip() : when);
    }
}
