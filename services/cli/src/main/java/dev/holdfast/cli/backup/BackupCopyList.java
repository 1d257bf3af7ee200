package dev.holdfast.cli.backup;

import dev.holdfast.backup.offsite.Manifest;
import dev.holdfast.backup.offsite.Manifests;
import dev.holdfast.backup.remote.CopyPlace;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.backup.BackupText;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.Size;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.Command;

/** Shows the copies that can be fetched. */
@Command(
        name = "list",
        description = {
            "List the off-site copies that can be fetched, oldest first.",
            "An intruder with the key can add a copy, on some servers with an earlier time. The true copy has the SHA-256 "
                    + "that its run printed.",
        },
        footer = "  ./holdfast backup copy list --copy copy.yaml")
final class BackupCopyList extends BackupCopyVerb {

    private static final Listing<Manifest.Summary> LISTING = new Listing<>(BackupCopyVerb::fields)
            .column(
                    "FINISHED",
                    copy -> copy.at().truncatedTo(ChronoUnit.SECONDS).toString())
            .column("GUESTS", copy -> Integer.toString(copy.guests()))
            .column("SNAPSHOTS", copy -> Integer.toString(copy.snapshots()))
            .column("SIZE", copy -> Size.of(copy.bytes()))
            .column("LOCKED UNTIL", copy -> BackupText.time(copy.lockedUntil()))
            .column("SHA-256", Manifest.Summary::sha256);

    @Override
    int call(CopyPlace place) throws IOException {
        progress().hint("Asking " + place + " ...");
        screen().list(LISTING, Manifests.all(place, progress()));
        return ExitCode.OK;
    }
}
