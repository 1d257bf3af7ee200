package dev.holdfast.cli.backup;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.remote.TargetFile;
import dev.holdfast.cli.terminal.TransferProgress;
import dev.holdfast.cli.verb.Change;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.backup.BackupTargetAccess;
import dev.holdfast.operations.guest.FirstStart;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.operations.request.Operator;
import dev.holdfast.operations.restore.Chosen;
import dev.holdfast.operations.restore.DisasterRestore;
import dev.holdfast.operations.restore.DisasterRestores;
import dev.holdfast.operations.restore.InPlace;
import dev.holdfast.operations.restore.LoggedCluster;
import dev.holdfast.operations.restore.OldClusterQuestion;
import dev.holdfast.operations.restore.RestoreAsNewGuest;
import dev.holdfast.operations.restore.RestoreSite;
import dev.holdfast.operations.restore.ToFolder;
import dev.holdfast.schemas.TopicCatalogue;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.StateReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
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
                    + "this machine. After an interruption, run the same command again. See docs/restoring.md and docs/disaster.md.",
        },
        footerHeading = "%nExamples:%n",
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
            description = "Confirm that the machines which made the backups will never run again.")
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
        return attempt(() -> to == null ? intoCluster() : intoFolder());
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
        ToFolder folder = new ToFolder(to);
        folder.requireUsable();
        try (BackupTargetAccess at = openToRead(guest)) {
            if (guest != null) {
                folder.run(choose(at, guest, wish()), this::fetch, check).show(screen());
                return ExitCode.OK;
            }
            List<String> guests = guestsAt(at);
            require(
                    guests.size() == 1,
                    guests.isEmpty() ? "the target has no backups" : "name one guest: " + String.join(", ", guests));
            guest = guests.getFirst();
        }
        return intoFolder();
    }

    private int intoCluster() throws BackupException, IOException, InterruptedException {
        try (ClusterAccess access = access()) {
            if (replace) {
                requireSchemas(access);
            }
            readLog(access, guest);
            StateReader reader = new StateReader(access);
            GuestState present = guest == null
                    ? null
                    : reader.read().map(now -> now.state().guests().get(guest)).orElse(null);
            TargetNode here = TargetNode.find(data(), node == null && replace ? nodeWithData(present) : node);
            Operator operator = change.operator(access);
            FirstStart start = new FirstStart(new OperationContext(operator, this::access, data(), progress()), here);
            RestoreSite site = new RestoreSite(new LoggedCluster(reader, operator, start), config(), here, progress(), this::fetch);
            try (BackupTargetAccess at = open(guest)) {
                if (as != null) {
                    new RestoreAsNewGuest(site, as, address, assignments)
                            .run(choose(at, guest, wish()), check)
                            .show(screen());
                } else if (replace) {
                    InPlace inPlace = new InPlace(site, guest, InPlace.Patience.USUAL);
                    inPlace.run(choose(at, guest, inPlace.resuming(wish())), check)
                            .show(screen());
                } else {
                    return bringBack(site, at);
                }
            }
        }
        return ExitCode.OK;
    }

    /** A decision maker of the release before would not list the branch, and its journal would then replay differently. */
    private void requireSchemas(ClusterAccess access) {
        OperatorCommand sample =
                new OperatorCommand("", "", "", Instant.EPOCH, new OperatorCommand.RequestBackup(guest));
        if (!access.codecs().of(TopicCatalogue.OPERATOR_COMMANDS).carriesAllOf(sample)) {
            throw Failure.failed(
                    "the cluster still uses the previous release's schemas. When all nodes run this release, run "
                            + "'./holdfast schemas register' and try again");
        }
    }

    /** Null where this machine has one node only. */
    private String nodeWithData(GuestState present) throws IOException {
        if (present == null || present.lastWriter() == null || !(config().reach() instanceof Net)) {
            return null;
        }
        for (String each : config().nodes()) {
            if (InPlace.isUnfinished(TargetNode.find(data(), each), present)) {
                return each;
            }
        }
        return present.lastWriter().node();
    }

    private int bringBack(RestoreSite site, BackupTargetAccess at) throws BackupException, IOException, InterruptedException {
        String target = at.target().name();
        if (!TargetFile.namesOn(new NodeFolder(site.node().volumes().getParent()))
                .contains(target)) {
            screen().progress(
                            "warning: node %s has no target %s, so backups cannot go on. Run './holdfast backup target set FILE'"
                                    .formatted(site.node().name(), target));
        }
        DisasterRestores comebacks = new DisasterRestores(
                new DisasterRestore(site, target, assignments),
                screen(),
                (name, wish) -> all ? chooseIn(at, name, wish) : choose(at, name, wish),
                new OldClusterQuestion(oldClusterIsGone)::require);
        if (!all) {
            comebacks.one(guest, wish(), check);
            return ExitCode.OK;
        }
        List<String> guests = guestsAt(at);
        require(!guests.isEmpty(), "the target " + target + " has no backups");
        except.forEach(name ->
                require(guests.contains(name), "--except " + name + ": the target has " + String.join(", ", guests)));
        return comebacks.all(
                guests.stream().filter(name -> !except.contains(name)).toList(), wish(), check);
    }

    private void fetch(Chosen backup, Path folder) throws BackupException, InterruptedException {
        screen().progress("Restoring " + backup.guest() + " into " + folder);
        try (TransferProgress progress = new TransferProgress(screen())) {
            backup.archive().restore(backup.contents(), folder, progress);
        }
        String[] devices = folder.toFile().list((_, name) -> name.endsWith(".zvol"));
        if (devices != null && devices.length > 0) {
            screen().progress("  warning: block devices come back as files: " + String.join(", ", devices)
                    + ". Create each zvol again, and copy its file into it with dd.");
        }
    }
}
