package dev.holdfast.console.act;

import static dev.holdfast.console.act.AnswerPage.ended;
import static dev.holdfast.console.act.AnswerPage.waiting;

import dev.holdfast.console.live.Reading;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.view.backup.BackupLines;
import dev.holdfast.view.backup.BackupText;
import dev.holdfast.view.backup.GuestBackups;
import dev.holdfast.view.output.Wording;
import java.util.Optional;

/** Follows an accepted request for a backup or a proof to its result. */
final class BackupAnswers {

    private final Intent intent;
    private final String id;
    private final Reading reading;
    private final String what;

    BackupAnswers(Intent intent, String id, Reading reading) {
        this.intent = intent;
        this.id = id;
        this.reading = reading;
        this.what = intent.act() == Act.PROVE ? "proof" : "backup";
    }

    AnswerPage page() {
        if (reading.overview() == null) {
            return waiting("Accepted", "", reading.problem());
        }
        return known().orElseGet(() -> reading.overview().state().answered().contains(id)
                ? ended(
                        "The result of the " + what + " is unknown",
                        "warn",
                        "The result is not among the newest decisions. The page of the guest shows its backups.")
                : waiting("Accepted", "", "Waiting for the " + what + " to begin."));
    }

    /** Empty if the reading shows neither the request nor its result. Expects that the log has been read. */
    Optional<AnswerPage> known() {
        return Reading.decisions(reading.events()).stream()
                .flatMap(decision -> result(decision).stream())
                .findFirst()
                .or(() -> new BackupLines(reading.overview().state(), reading.at(), reading.secrets())
                        .of(intent.name())
                        .flatMap(this::underWay));
    }

    private Optional<AnswerPage> result(Decision decision) {
        return Optional.ofNullable(
                switch (decision.event()) {
                    case BackupEvent.BackupFiled filed
                    when id.equals(filed.commandId()) && filed.backup().isIncomplete() ->
                        failed("The backup is incomplete", "bad", BackupText.incomplete(filed.guest(), filed.backup()));
                    case BackupEvent.BackupFiled filed
                    when id.equals(filed.commandId()) ->
                        ended(
                                "The backup is made",
                                "ok",
                                BackupText.made(filed.guest(), filed.backup()),
                                "Only a proof shows that it can be restored.");
                    case BackupEvent.BackupFailureFiled filed
                    when id.equals(filed.commandId()) ->
                        failed("The backup failed", "bad", BackupText.failed(filed.guest(), filed.failure()));
                    case BackupEvent.ProofFiled filed
                    when id.equals(filed.commandId()) -> receipt(filed.guest(), filed.proof());
                    case BackupEvent.BackupRequestGivenUp given
                    when id.equals(given.commandId()) ->
                        failed("The " + what + " was given up", "bad", "Reason: " + given.reason() + ".");
                    default -> null;
                });
    }

    private AnswerPage receipt(String guest, Proof proof) {
        String[] lines = BackupText.sentences(guest, proof).toArray(String[]::new);
        return switch (proof.verdict()) {
            case PROVEN -> ended("The backup is proven", "ok", lines);
            case FAILED -> failed("The proof failed", "bad", lines);
            case NOT_PROVEN -> failed("The proof could not be tried", "warn", lines);
        };
    }

    private Optional<AnswerPage> underWay(GuestBackups guest) {
        Backups backups = guest.backups();
        boolean isOrdered = backups.order() != null && id.equals(backups.order().commandId());
        if (!isOrdered
                && (backups.request() == null || !id.equals(backups.request().commandId()))) {
            return Optional.empty();
        }
        String activity = guest.activity().orElseThrow() + ".";
        if (!AvailableActions.isCurrent(reading)) {
            return Optional.of(waiting("The console has no current data", "warn", "Last known: " + activity));
        }
        return Optional.of(
                isOrdered
                        ? waiting("The " + what + " is under way", "", Wording.capitalized(activity))
                        : waiting("The " + what + " has not begun yet", "", "Now: " + activity));
    }

    private AnswerPage failed(String title, String tone, String... lines) {
        return ended(title, tone, lines).askAgainAt(intent.question(null));
    }
}
