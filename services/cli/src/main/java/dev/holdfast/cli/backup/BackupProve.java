package dev.holdfast.cli.backup;

import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.view.Failure;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Has a backup proven at once and shows the receipt. */
@Command(
        name = "prove",
        description = {
            "Test a backup: restore it, start an isolated copy and ask its probe.",
            "The running guest is not touched. Ends with the receipt, and exits with 0 if the backup is proven.",
        },
        footer = {"  ./holdfast backup prove shop-db", "  ./holdfast backup prove shop-db --backup 3f9a1c07"})
final class BackupProve extends RequestVerb {

    @Option(
            names = "--backup",
            paramLabel = "ID",
            description = "Id of the backup, or its first digits. Default: the newest")
    private String backup;

    @Override
    OperatorCommand.Request request(String guest) {
        return new OperatorCommand.RequestProof(guest, backup == null ? null : id(backup, guest));
    }

    static String id(String given, String guest) {
        String id = given.strip().toLowerCase(Locale.ROOT);
        if (!id.matches("[0-9a-f]{4,64}")) {
            throw Failure.badInput("--backup " + given
                    + ": an id has 4 to 64 hex digits. List them with: ./holdfast backup list " + guest);
        }
        return id;
    }
}
