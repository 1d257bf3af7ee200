package dev.holdfast.cli.backup;

import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.backup.BackupFields;
import dev.holdfast.view.backup.BackupText;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Screen;
import java.util.Locale;

/** Shows what came of a request for a backup or a proof. */
record RequestResult(String guest, Secrets secrets, Screen screen) {

    /** Returns the exit code. The end is null while the request stands. */
    int show(BackupEvent end) {
        return switch (end) {
            case BackupEvent.BackupFiled filed
            when filed.backup().isIncomplete() ->
                failed(
                        BackupText.incomplete(guest, filed.backup()),
                        BackupFields.of(guest, filed.backup()).and("result", "incomplete"));
            case BackupEvent.BackupFiled filed -> made(filed);
            case BackupEvent.BackupFailureFiled filed ->
                failed(
                        BackupText.failed(guest, filed.failure()),
                        BackupFields.of(guest, filed.failure()).and("result", "failed"));
            case BackupEvent.ProofFiled filed -> receipt(filed.proof());
            case BackupEvent.BackupRequestGivenUp givenUp -> {
                String reason = secrets.masked(givenUp.reason());
                Fields fields = Fields.of("guest", guest).and("reason", reason).and("result", "given_up");
                yield failed("The request was given up: " + reason, fields);
            }
            case null, default ->
                failed(
                        "No result yet, and the request stands. Follow it with: ./holdfast status",
                        Fields.of("guest", guest).and("result", "pending"));
        };
    }

    private int made(BackupEvent.BackupFiled filed) {
        Backup backup = filed.backup();
        screen.result(
                BackupText.made(guest, backup) + " Its data is " + BackupText.age(backup.dataAt(), backup.at())
                        + " old.",
                BackupFields.of(guest, backup).and("result", "made"));
        screen.progress("This backup is not proven yet. Test it with: ./holdfast backup prove " + guest);
        if (filed.target() != null && !filed.target().refusesDeletion()) {
            screen.progress("Warning: " + backup.target()
                    + " lets nodes delete backups. See: ./holdfast backup target check " + backup.target());
        }
        return ExitCode.OK;
    }

    private int receipt(Proof proof) {
        screen.result(
                secrets.masked(String.join("\n", BackupText.receipt(guest, proof))),
                BackupFields.of(guest, proof)
                        .and("detail", secrets.masked(proof.detail()))
                        .and("result", proof.verdict().name().toLowerCase(Locale.ROOT)));
        return proof.verdict() == Proof.Verdict.PROVEN ? ExitCode.OK : ExitCode.FAILED;
    }

    private int failed(String sentence, Fields fields) {
        if (screen.isJson()) {
            screen.result(sentence, fields);
        } else {
            screen.progress("holdfast: " + sentence);
        }
        return ExitCode.FAILED;
    }
}
