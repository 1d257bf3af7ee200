package dev.holdfast.view.backup;

import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.backup.BackupProgress;
import dev.holdfast.core.backup.OffsiteCopy;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.guest.Passwords;
import dev.holdfast.core.text.PlainText;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Size;
import dev.holdfast.view.output.Span;
import dev.holdfast.view.output.Wording;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BinaryOperator;

/** Backups and proofs for people. Free text is masked and has no control characters. */
public final class BackupText {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm VV", Locale.ROOT);

    private BackupText() {}

    /** A backup that was just made, in two sentences. */
    public static String made(String guest, Backup backup) {
        return "Backup " + Backup.shortId(backup.id()) + " of " + guest + " is at " + backup.target() + ": data of "
                + time(backup.dataAt()) + ", " + Size.of(backup.bytes()) + " in " + count(backup.files(), "file")
                + ". It added "
                + Size.of(backup.added()) + " and took " + Span.of(backup.took()) + " on node " + backup.node() + ".";
    }

    public static String incomplete(String guest, Backup backup) {
        return "Backup " + Backup.shortId(backup.id()) + " of " + guest + " at " + backup.target() + " is incomplete: "
                + free(backup.leftOut()) + ". Let the node read these files, or remove them. Then ask again.";
    }

    public static String failed(String guest, BackupFailure failure) {
        return "The backup of " + guest + " failed on node " + failure.node() + ": " + free(failure.reason());
    }

    /** The age of a target's off-site copy and its lock, in a sentence. */
    public static String offsite(OffsiteCopy copy, Instant now) {
        if (copy.at() == null) {
            return "Off-site copy: none is finished.";
        }
        String lock = copy.lockedUntil() == null
                ? "not locked"
                : (copy.lockedUntil().isAfter(now) ? "locked until " : "its lock ENDED at ") + time(copy.lockedUntil());
        return "Off-site copy: " + age(copy.at(), now) + " old, " + lock + ".";
    }

    /** The same for programs. */
    public static Fields fields(OffsiteCopy copy) {
        return Fields.of("at", copy.at())
                .and("lockedUntil", copy.lockedUntil())
                .and("trouble", copy.trouble() == null ? null : free(copy.trouble()))
                .and("seenAt", copy.seenAt());
    }

    /** A receipt: the verdict, then a line for each fact that is known. */
    public static List<String> receipt(String guest, Proof proof) {
        return receipt(guest, proof, "  %-13s %s"::formatted);
    }

    /** The same receipt for a page, where blanks do not line up. */
    public static List<String> sentences(String guest, Proof proof) {
        return receipt(guest, proof, (name, value) -> Wording.capitalized(name) + ": " + value);
    }

    private static List<String> receipt(String guest, Proof proof, BinaryOperator<String> fact) {
        List<String> lines = new ArrayList<>(List.of(headline(guest, proof)));
        lines.add(fact.apply("ended", time(proof.at()) + " on node " + proof.node()));
        if (proof.dataAt() != null) {
            lines.add(fact.apply("data of", time(proof.dataAt()) + " (" + age(proof.dataAt(), proof.at()) + " old)"));
        }
        if (proof.restoreTook() != null) {
            lines.add(fact.apply(
                    "restore",
                    Size.of(proof.bytes()) + " from " + proof.target() + " in " + Span.of(proof.restoreTook())));
        }
        if (proof.answerTook() != null) {
            lines.add(fact.apply("first answer", Span.of(proof.answerTook()) + " after the start"));
        }
        if (!proof.detail().isBlank()) {
            lines.add(fact.apply(proof.verdict() == Proof.Verdict.PROVEN ? "probe" : "because", free(reason(proof))));
        }
        return lines;
    }

    /** The detail, for a place that already says "because". */
    static String reason(Proof proof) {
        return proof.detail().replaceFirst("^because ", "");
    }

    private static String headline(String guest, Proof proof) {
        String backup =
                (proof.backup() == null ? "The backup" : "Backup " + Backup.shortId(proof.backup())) + " of " + guest;
        return backup
                + switch (proof.verdict()) {
                    case PROVEN -> " is proven: a restored copy answered its probe.";
                    case FAILED -> " FAILED its proof.";
                    case NOT_PROVEN -> " is not proven: the proof could not be tried to its end.";
                };
    }

    /** {@code passed}, {@code FAILED} or {@code not tried}. */
    public static String verdict(Proof.Verdict verdict) {
        return switch (verdict) {
            case PROVEN -> "passed";
            case FAILED -> "FAILED";
            case NOT_PROVEN -> "not tried";
        };
    }

    /** Why a backup waits, beginning with {@code waiting}. The stored reason of the usual short wait reads like a fault. */
    public static String waiting(String reason) {
        return reason.startsWith("the snapshot for this request has not reached")
                ? "waiting for a new snapshot to reach another node"
                : "waiting: " + reason;
    }

    /** {@code restoring, 512 MiB of 1.0 GiB (50 %)}. */
    public static String progress(BackupProgress progress) {
        String step = free(progress.step());
        if (progress.total() <= 0) {
            return progress.done() <= 0 ? step : step + ", " + Size.of(progress.done());
        }
        long percent = Math.clamp((long) (100.0 * progress.done() / progress.total()), 0, 100);
        return step + ", " + Size.of(progress.done()) + " of " + Size.of(progress.total()) + " (" + percent + " %)";
    }

    /** {@code 40 s}, {@code 5 min}, {@code 14 h}, {@code 3 days}. Clocks differ, so a later moment counts as now. */
    public static String age(Instant then, Instant now) {
        return span(Duration.between(then, now));
    }

    /** As {@link #age}. */
    public static String span(Duration span) {
        long seconds = Math.max(0, span.toSeconds());
        if (seconds < 120) {
            return seconds + " s";
        }
        if (seconds < 7_200) {
            return span.toMinutes() + " min";
        }
        return span.toHours() < 48 ? span.toHours() + " h" : span.toDays() + " days";
    }

    /** {@code 2026-03-01 02:10 UTC}; null for null. */
    public static String time(Instant at) {
        return at == null ? null : time(at, ZoneId.of("UTC"));
    }

    static String time(Instant at, ZoneId zone) {
        return TIME.format(at.atZone(zone));
    }

    /** {@code 1 file}, {@code 2 files}. */
    public static String count(long number, String thing) {
        return number + " " + thing + (number == 1 ? "" : "s");
    }

    static String free(String text) {
        return PlainText.line(Passwords.masked(text));
    }
}
