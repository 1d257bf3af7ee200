package dev.holdfast.cli.guest;

import dev.holdfast.cli.verb.Change;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Has a guest forgotten. */
@Command(
        name = "remove",
        description = {
            "Stop a guest and remove it from the cluster.",
            "Its volumes stay on the nodes, unless you add --delete-data.",
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./holdfast guest remove shop-db",
            "  ./holdfast guest remove shop-db --delete-data",
        })
final class GuestRemove extends Verb {

    @Parameters(paramLabel = "GUEST", description = "Name of the guest.")
    private String guest;

    @Option(
            names = "--leave-running",
            description = "Leave the guest running. The cluster no longer manages or recovers it, and forgets it when it ends. "
                    + "It still stops when its node's services stop.")
    private boolean leaveRunning;

    @Option(
            names = "--delete-data",
            description = "Delete its volumes, replicas and branches on every node, after a question. Backups stay. "
                    + "Also for a guest that was removed earlier.")
    private boolean deleteData;

    @Option(names = "--yes", description = "With --delete-data: do not ask.")
    private boolean yes;

    @Mixin
    private Change change;

    @Override
    public Integer call() {
        if (leaveRunning && deleteData) {
            throw Failure.badInput("give --leave-running or --delete-data, not both");
        }
        try (ClusterAccess access = access()) {
            return deleteData
                    ? new DataDeletion(guest, access).run(yes, change, screen())
                    : Change.show(screen(), change.operator(access).remove(guest, leaveRunning));
        }
    }
}
