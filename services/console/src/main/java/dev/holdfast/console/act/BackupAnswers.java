package dev.holdfast.console.act;

import dev.holdfast.console.live.Reading;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.event.Decision;
import dev.holdfast.view.backup.BackupLines;
import dev.holdfast.view.backup.BackupText;
import dev.holdfast.view.backup.GuestBackups;
import java.util.List;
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
            return waiting("Accepted", "", List.of(reading.problem()));
        }
        return known().orElseGet(() -> reading.overview().state().answered().contains(id)
                ? new AnswerPage(
                        "The result of the " + what + " is unknown",
                        "warn",
                        List.of(
                                "The result is not among the newest decisions. The page of the guest shows its backups."),
                        false,
                        "")
                : waiting("Accepted", "", List.of("Waiting for the " + what + " to begin.")));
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
                    when id.equals(filed.commandId()) ->
                        new AnswerPage(
                                "The backup is made",
                                "ok",
                                List.of(
                                        BackupText.made(filed.guest(), filed.backup()),
                                        "Only a proof shows that it can be restored."),
                                false,
                                "");
                    case BackupEvent.BackupFailureFiled filed
                    when id.equals(filed.commandId()) ->
                        ended("The backup failed", "bad", List.of(BackupText.failed(filed.guest(), filed.failure())));
                    case BackupEvent.ProofFiled filed
                    when id.equals(filed.commandId()) -> receipt(filed.guest(), filed.proof());
                    case BackupEvent.BackupRequestGivenUp given
                    when id.equals(given.commandId()) ->
                        ended("The " + what + " was given up", "bad", List.of("Reason: " + given.reason() + "."));
                    default -> null;
                });
    }

    private AnswerPage receipt(String guest, Proof proof) {
        List<String> lines = BackupText.sentences(guest, proof);
        return switch (proof.verdict()) {
            case PROVEN -> new AnswerPage("The backup is proven", "ok", lines, false, "");
            case FAILED -> ended("The proof failed", "bad", lines);
            case NOT_PROVEN -> ended("The proof could not be tried", "warn", lines);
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
            return Optional.of(waiting("The console has no current data", "warn", List.of("Last known: " + activity)));
        }
        return Optional.of(
                isOrdered
                        ? waiting(
                                "The " + what + " is under way",
                                "",
                                List.of(Character.toUpperCase(activity.charAt(0)) + activity.substring(1)))
                        : waiting("The " + what + " has not begun yet", "", List.of("Now: " + activity)));
    }

    private AnswerPage ended(String title, String tone, List<String> lines) {
        return new AnswerPage(title, tone, lines, false, intent.question(null));
    }

    private static AnswerPage waiting(String title, String tone, List<String> lines) {
        return new AnswerPage(title, tone, lines, true, "");
    }
}
