package dev.holdfast.operations.backup;

import dev.holdfast.cluster.security.Secrets;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.core.backup.BackupOrder;
import dev.holdfast.core.backup.Backups;
import dev.holdfast.core.backup.Proof;
import dev.holdfast.core.event.BackupEvent;
import dev.holdfast.core.message.BackupReport;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.backup.BackupFields;
import dev.holdfast.view.backup.BackupText;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Screen;
import java.util.Locale;

/** What becomes of one request for a backup or a proof. Only a decision ends it, never a node's own report. */
public final class FollowedRequest {

    /** Nodes report every 2 s. Within one step every so many reports are shown. */
    private static final int SHOWN_EVERY = 3;

    private final String guest;
    private final String command;
    private final Screen screen;
    private BackupEvent end;
    private long order = -1;
    private String step;
    private int unshown;
    private boolean wasMissing;
    private String said;
    private Secrets secrets = Secrets.NONE;

    public FollowedRequest(String guest, String command, Screen screen) {
        this.guest = guest;
        this.command = command;
        this.screen = screen;
    }

    public boolean isOver() {
        return end != null;
    }

    public void take(BackupEvent event) {
        if (isOver() || !event.guest().equals(guest)) {
            return;
        }
        switch (event) {
            case BackupEvent.MakeBackup make -> ordered(make.order());
            case BackupEvent.ProveBackup prove -> ordered(prove.order());
            case BackupEvent.BackupWaiting waiting -> sayWaiting(waiting.reason());
            case BackupEvent.BackupOrderWithdrawn withdrawn ->
                say("Interrupted, and ordered again: " + withdrawn.reason());
            case BackupEvent.BackupFiled filed -> endIf(filed.commandId(), event);
            case BackupEvent.BackupFailureFiled filed -> endIf(filed.commandId(), event);
            case BackupEvent.ProofFiled filed -> endIf(filed.commandId(), event);
            case BackupEvent.BackupRequestGivenUp givenUp -> endIf(givenUp.commandId(), event);
            case BackupEvent.BackupRulesFailed failed -> say(failed.summary());
            case BackupEvent.BackupRequested _, BackupEvent.BackupLate _, BackupEvent.BackupTimeNoted _ -> {}
        }
    }

    public void take(BackupReport.BackupUnderWay report) {
        if (isOver() || !report.guest().equals(guest) || report.order() < order) {
            return;
        }
        unshown++;
        if (!report.progress().step().equals(step) || unshown >= SHOWN_EVERY) {
            step = report.progress().step();
            unshown = 0;
            say("Node " + report.node() + ": " + BackupText.progress(report.progress()));
        }
    }

    /** The guest as it stands after all events taken so far, or a little before; null if it is gone. */
    public void see(GuestState state) {
        secrets = state == null ? secrets : Secrets.of(state.spec());
        if (isOver()) {
            return;
        }
        Backups backups = state == null ? Backups.NONE : state.backupsOrNone();
        boolean isOrdered =
                backups.order() != null && command.equals(backups.order().commandId());
        if (!isOrdered
                && (backups.request() == null
                        || !command.equals(backups.request().commandId()))) {
            // One transaction becomes readable on two topics at slightly different moments, so one look is not enough.
            if (wasMissing) {
                String reason = state == null ? "the guest was removed" : "the log no longer has it";
                end = new BackupEvent.BackupRequestGivenUp(guest, command, reason);
            }
            wasMissing = true;
            return;
        }
        wasMissing = false;
        if (backups.order() != null) {
            ordered(backups.order());
        } else if (backups.waiting() != null && order < 0) {
            sayWaiting(backups.waiting());
        }
    }

    private void ordered(BackupOrder next) {
        if (next.number() <= order) {
            return;
        }
        order = next.number();
        String work = next.kind() == BackupOrder.Kind.MAKE
                ? "backs up " + guest + " to " + next.target()
                : "proves a backup of " + guest + " from " + next.target();
        String who =
                command.equals(next.commandId()) ? "Node " + next.node() : "Waiting: node " + next.node() + " first";
        say(who + " " + work + ".");
    }

    private void endIf(String ended, BackupEvent event) {
        if (command.equals(ended)) {
            end = event;
        }
    }

    private void sayWaiting(String reason) {
        say(BackupText.waiting(reason).replaceFirst("^w", "W"));
    }

    private void say(String text) {
        if (!text.equals(said)) {
            said = text;
            screen.progress(secrets.masked(text));
        }
    }

    /** Prints what came of it so far, and returns the exit code. */
    public int show() {
        return switch (end) {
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
