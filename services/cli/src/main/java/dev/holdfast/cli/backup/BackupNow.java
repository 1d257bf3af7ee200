package dev.holdfast.cli.backup;

import dev.holdfast.core.message.OperatorCommand;
import picocli.CommandLine.Command;

/** Has a guest backed up at once and says what came of it. */
@Command(
        name = "now",
        description = {
            "Back up a guest now and wait for the result.",
            "A node that does not run the guest backs up its newest replica. For the very latest data, run 'replicate now' first.",
            "Exits with 0 if the backup was made.",
        },
        footerHeading = "%nExamples:%n",
        footer = "  ./holdfast backup now shop-db")
final class BackupNow extends RequestVerb {

    @Override
    OperatorCommand.Request request(String guest) {
        return new OperatorCommand.RequestBackup(guest);
    }
}
