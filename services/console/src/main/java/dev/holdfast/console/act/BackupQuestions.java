package dev.holdfast.console.act;

import dev.holdfast.console.live.Reading;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.view.backup.BackupLines;
import dev.holdfast.view.backup.BackupText;
import dev.holdfast.view.backup.GuestBackups;
import dev.holdfast.view.cost.DryRun;
import dev.holdfast.view.output.Size;
import java.util.ArrayList;
import java.util.List;

/** The questions before a backup and a proof. Each expects that {@link AvailableActions} offers its act. */
final class BackupQuestions {

    private final Reading reading;
    private final ClusterState state;
    private final GuestBackups guest;
    private final String name;

    BackupQuestions(Reading reading, String name) {
        this.reading = reading;
        this.state = reading.overview().state();
        this.guest =
                new BackupLines(state, reading.at(), reading.secrets()).of(name).orElseThrow();
        this.name = name;
    }

    Question backUp() {
        return ask(
                new OperatorCommand.RequestBackup(name),
                "Back up " + name + " now",
                name + " is replicated now. Another node then sends the changes to the target "
                        + guest.policy().to() + ".",
                name + " is not interrupted.");
    }

    Question prove() {
        Backup newest = guest.backups().newest().orElseThrow();
        return ask(
                new OperatorCommand.RequestProof(name, null),
                "Prove the backup of " + name + " now",
                "A node restores the newest backup (" + Backup.shortId(newest.id()) + ", " + Size.of(newest.bytes())
                        + ", data " + BackupText.age(newest.dataAt(), reading.at())
                        + " old), starts the copy and asks its probe.",
                "The copy has no network and is deleted afterwards. " + name + " itself is not touched.");
    }

    private Question ask(OperatorCommand.Request request, String act, String what, String harm) {
        DryRun run = DryRun.of(state, request);
        if (!run.answer().accepted()) {
            return Question.impossible(
                    "Not possible now: " + act,
                    List.of("The cluster would answer: " + run.answer().answer() + "."));
        }
        List<String> facts = new ArrayList<>(List.of(what, harm, "So far: " + guest.summary() + "."));
        guest.activity().ifPresent(activity -> facts.add("Now: " + activity + "."));
        return Question.of(act + "?", facts, act);
    }
}
