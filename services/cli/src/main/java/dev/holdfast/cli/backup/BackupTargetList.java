package dev.holdfast.cli.backup;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.operations.backup.BackupTargetNodes;
import dev.holdfast.operations.backup.BackupTargetNodes.Installed;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.Size;
import java.util.List;
import picocli.CommandLine.Command;

/** Shows the installed targets, without their secrets. */
@Command(
        name = "list",
        description = {
            "List the targets that are set up on the nodes of this host.",
            "Does not ask the targets, and shows no password.",
        },
        footer = "  ./holdfast backup target list")
final class BackupTargetList extends Verb {

    private static final Listing<Installed> LISTING = new Listing<>(BackupTargetList::fields)
            .column("NAME", Installed::name)
            .column("ADDRESS", BackupTargetList::address)
            .column("UPLOAD LIMIT", row -> uploadLimit(row) == null ? null : Size.of(uploadLimit(row)) + "/s")
            .column("NODES", row -> String.join(",", row.nodes()))
            .column("PROBLEM", Installed::problem);

    @Override
    public Integer call() {
        List<Installed> installed = BackupTargetNodes.in(data()).installed();
        screen().list(LISTING, installed);
        if (installed.isEmpty()) {
            screen().progress(
                            "No target is set up on this host, or this user may not read it. Run: ./holdfast backup target set FILE");
        }
        return ExitCode.OK;
    }

    private static Fields fields(Installed row) {
        return Fields.of("name", row.name())
                .and("address", address(row))
                .and("uploadLimit", uploadLimit(row))
                .and("nodes", row.nodes())
                .and("problem", row.problem());
    }

    private static String address(Installed row) {
        return row.target() == null ? null : row.target().place();
    }

    private static Long uploadLimit(Installed row) {
        return row.target() == null || row.target().uploadLimit() == 0
                ? null
                : row.target().uploadLimit();
    }
}
