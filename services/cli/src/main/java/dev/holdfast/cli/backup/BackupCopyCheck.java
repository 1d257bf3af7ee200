package dev.holdfast.cli.backup;

import dev.holdfast.backup.offsite.LockCheck;
import dev.holdfast.backup.remote.CopyPlace;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.backup.BackupText;
import dev.holdfast.view.output.Fields;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.Command;

/** Tries the copy's place with the copy's own key. */
@Command(
        name = "check",
        description = {
            "Check that the copy's bucket refuses to delete a locked file.",
            "It locks a small test file, then tries to shorten the lock and to delete the file. The exit code is 1 if either works. "
                    + "A folder has no locks: it is only marked as the place for copies.",
        },
        footer = "  ./holdfast backup copy check")
final class BackupCopyCheck extends BackupCopyVerb {

    private static final Duration SHORT_KEEP = Duration.ofDays(7);

    @Override
    int call(CopyPlace place) throws IOException {
        progress().accept("Asking " + place + " ...");
        LockCheck check = LockCheck.of(place, Instant.now(), progress());
        String keep = BackupText.span(place.keep());
        if (place.keep().compareTo(SHORT_KEEP) < 0) {
            progress()
                    .accept("Warning: keep is only " + keep
                            + ". An attack that is noticed later than that can destroy the copy.");
        }
        String text = check.isLocked()
                ? "The bucket refuses to delete a locked file, and to shorten its lock. Each copy is locked for at least "
                        + keep + "."
                : check.trouble() != null
                        ? "Warning: " + check.trouble() + "."
                        : place + " takes copies, and keeps each for " + keep
                                + ". A folder has no locks: root on this host can delete it.";
        screen().result(
                        text,
                        Fields.of("address", place.address())
                                .and("refusesDeletion", check.isLocked())
                                .and("keepMs", place.keep())
                                .and("trouble", check.trouble())
                                .and("ok", check.trouble() == null));
        return check.trouble() == null ? ExitCode.OK : ExitCode.FAILED;
    }
}
