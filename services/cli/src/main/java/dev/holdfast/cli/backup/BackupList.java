package dev.holdfast.cli.backup;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.operations.backup.BackupListing;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Each backup, as the log and the target know it. */
@Command(
        name = "list",
        description = {
            "List backups: age of the data, size, what each added, and when it was proven.",
            "It reads the log. If the target is installed on this host, it also asks the target: backups that were thinned out "
                    + "are left out, and snapshots that the log does not know are marked.",
        },
        footer = {
            "  ./holdfast backup list shop-db",
            "  ./holdfast backup list --from vault.yaml          without a cluster",
            "  ./holdfast backup list --log-only -o json         for 'backup thin'",
        })
final class BackupList extends Verb {

    @Parameters(paramLabel = "GUEST", arity = "0..1", description = "Show only this guest.")
    private String guest;

    @Option(names = "--all", description = "Also show backups that the target no longer has.")
    private boolean all;

    @Option(names = "--log-only", description = "Do not ask the target. Shows all backups that the log knows.")
    private boolean logOnly;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            description = "How long the target may take for one guest. Default: 15s")
    private String wait = "15s";

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description = "List what the target of this file has. Needs no cluster.")
    private Path from;

    @Override
    public Integer call() {
        Duration patience = DurationText.parse(wait)
                .filter(Duration::isPositive)
                .orElseThrow(() -> Failure.badInput("--wait '" + wait + "': must be a duration, for example 60s"));
        if (from != null && logOnly) {
            throw Failure.badInput("--from reads no log, and --log-only asks no target. Use one of them");
        }
        BackupTable table = new BackupTable(screen(), Instant.now());
        BackupListing listing = new BackupListing(
                BackupListing.installed(this::data, logOnly), patience, all, table::print, screen()::progress);
        if (from == null) {
            try (ClusterAccess access = access()) {
                listing.ofCluster(access, guest);
            }
        } else {
            listing.ofFile(from, guest);
        }
        listing.end();
        return ExitCode.OK;
    }
}
