package dev.holdfast.cli.backup;

import dev.holdfast.backup.BackupException;
import dev.holdfast.cli.verb.Change;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.backup.BackupTargetAccess;
import dev.holdfast.operations.restore.BackupFiles;
import dev.holdfast.operations.restore.BackupFinder;
import dev.holdfast.operations.restore.ClusterRestore;
import dev.holdfast.operations.restore.RestoreToFolder;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gets guests back from their backups. */
@Command(
        name = "restore",
        description = {
            "Restore a guest from a backup.",
            "Without --as, --replace or --to it brings back a guest that the cluster lacks, and starts it. The data goes to a node on "
                    + "this host. After an interruption, run the same command again. See docs/restoring.md.",
        },
        footer = {
            "  ./holdfast backup restore shop-db --as shop-old --before 48h",
            "  ./holdfast backup restore shop-db --replace --why 'table deleted'",
            "  ./holdfast backup restore shop-db --from vault.yaml --to /srv/shop",
            "  ./holdfast backup restore --all --target vault",
        })
final class BackupRestore extends BackupReading {

    @Parameters(arity = "0..1", paramLabel = "GUEST", description = "The guest whose backup it is.")
    private String guest;

    @Option(
            names = "--as",
            paramLabel = "NAME",
            description = "As a new guest beside the old one: stopped, and without backups.")
    private String as;

    @Option(
            names = "--replace",
            description = "In place of the guest's data, which is kept as a branch. Restarts the guest. Needs --why.")
    private boolean replace;

    @Option(
            names = "--to",
            paramLabel = "FOLDER",
            description = "Into a new or empty folder. With --from it needs no cluster.")
    private Path to;

    @Option(names = "--all", description = "Bring back every guest of the target that the cluster lacks.")
    private boolean all;

    @Option(
            names = "--except",
            paramLabel = "GUEST",
            description = "With --all: leave this guest out. Can be repeated.")
    private List<String> except = List.of();

    @Option(
            names = "--old-cluster-is-gone",
            description = "Confirm that the hosts which made the backups will never run again.")
    private boolean oldClusterIsGone;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description = {"The node on this host that gets the data: its name, or its folder as FOLDER/NODE."})
    private String node;

    @Option(names = "--address", paramLabel = "IP", description = "With --as: the address of the new guest.")
    private String address;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Change a field of a new guest, as 'guest set' does. Can be repeated.")
    private List<String> assignments = List.of();

    @Option(names = "--check", description = "Only show what would be restored.")
    private boolean check;

    @Mixin
    private Change change;

    @Override
    public Integer call() {
        requireOneWay();
        return to == null
                ? operate(change, context -> BackupFinder.attempt(() -> intoCluster(context)))
                : BackupFinder.attempt(this::intoFolder);
    }

    private void requireOneWay() {
        require(
                Stream.of(as != null, replace, to != null, all)
                                .filter(given -> given)
                                .count()
                        <= 1,
                "give only one of --as, --replace, --to and --all");
        require(guest != null || all || to != null, "name a guest, or give --all");
        require(
                !all || guest == null && wish().id() == null,
                "--all takes no GUEST and no --backup. Choose backups with --before TIME");
        require(all || except.isEmpty(), "--except needs --all");
        require(as != null || address == null, "--address needs --as. For other new guests use --set address=IP");
        require(assignments.isEmpty() || !replace && to == null, "--set does not work with --replace or --to");
        require(
                as == null || !as.equals(guest),
                "--as needs another name. To restore in place of " + guest + ", use --replace");
        require(
                !replace
                        || spec().commandLine().getParseResult().hasMatchedOption("--why")
                                && !change.why().isBlank(),
                "--replace needs --why TEXT: the log keeps why the guest went back");
        wish();
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw Failure.badInput(otherwise);
        }
    }

    private int intoFolder() throws BackupException, IOException, InterruptedException {
        RestoreToFolder folder = new RestoreToFolder(to);
        folder.requireUsable();
        try (BackupTargetAccess at = openToRead(guest)) {
            if (guest != null) {
                results()
                        .restored(
                                folder.run(finder().choose(at, guest, wish()), BackupFiles.fetcher(progress()), check));
                return ExitCode.OK;
            }
            List<String> guests = BackupFinder.guestsAt(at);
            require(
                    guests.size() == 1,
                    guests.isEmpty() ? "the target has no backups" : "name one guest: " + String.join(", ", guests));
            guest = guests.getFirst();
        }
        return intoFolder();
    }

    private int intoCluster(OperationContext context) throws BackupException, IOException, InterruptedException {
        ClusterRestore restore = new ClusterRestore(context, finder(), node, wish(), check);
        if (as != null) {
            results().restored(restore.beside(guest, as, address, assignments));
        } else if (replace) {
            results().restored(restore.inPlace(guest));
        } else {
            List<String> failed = restore.missing(
                    guest, except, assignments, new OldClusterQuestion(oldClusterIsGone)::require, results());
            if (!failed.isEmpty()) {
                screen().progress("holdfast: not restored: " + String.join(", ", failed)
                        + ". Fix the causes above, then run this command again");
                return ExitCode.FAILED;
            }
        }
        return ExitCode.OK;
    }

    private RestoreLines results() {
        return new RestoreLines(screen());
    }
}
