package dev.holdfast.cli.backup;

import dev.holdfast.core.message.OperatorCommand;
import picocli.CommandLine.Command;

/** Has a guest backed up at once and says what came of it. */
@Command(
        name = "now",
        description = {
            "Back up a guest now and wait for the result.",
            "The guest is replicated first, so the backup holds its data as of the request. A node that does not run it does the work.",
            "Exits with 0 if the backup was made.",
        },
        footer = "  ./holdfast backup now shop-db")
final class BackupNow extends RequestVerb {

    @Override
    OperatorCommand.Request request(String guest) {
        return new OperatorCommand.RequestBackup(guest);
    }
}
