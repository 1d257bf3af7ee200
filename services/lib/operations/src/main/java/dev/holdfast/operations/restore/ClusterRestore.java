package dev.holdfast.operations.restore;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.remote.TargetFile;
import dev.holdfast.cluster.config.Net;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.message.OperatorCommand;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.OperationContext;
import dev.holdfast.operations.backup.BackupTargetAccess;
import dev.holdfast.operations.guest.FirstStart;
import dev.holdfast.operations.imports.TargetNode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.read.StateReader;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * Restores guests into a cluster, onto a node of this machine.
 *
 * @param node its name or its folder; null for the first one here, or the one that has the guest's data
 * @param check only find out what would be restored
 */
public record ClusterRestore(
        OperationContext context, BackupFinder finder, String node, Choice.Wish wish, boolean check) {

    /** As a new guest of another name, which stays stopped. */
    public RestoreResult beside(String guest, String name, String address, List<String> assignments)
            throws BackupException, IOException, InterruptedException {
        RestoreSite site = site(guest, node);
        try (BackupTargetAccess at = finder.open(guest)) {
            return new RestoreAsNewGuest(site, name, address, assignments).run(finder.choose(at, guest, wish), check);
        }
    }

    /** In place of the guest's data, which is kept as a branch. */
    public RestoreResult inPlace(String guest) throws BackupException, IOException, InterruptedException {
        // A decision maker of the release before would not list the branch, and its journal would replay differently.
        if (!context.operator().canAsk(new OperatorCommand.RequestBackup(guest))) {
            throw Failure.failed("the cluster still uses the previous release's schemas. When all nodes run this "
                    + "release, run './holdfast schemas register' and try again");
        }
        GuestState present =
                new StateReader(context.access()).stateOrEmpty().guests().get(guest);
        RestoreSite site = site(guest, node == null ? nodeWithData(present) : node);
        try (BackupTargetAccess at = finder.open(guest)) {
            InPlace inPlace = new InPlace(site, guest, InPlace.Patience.USUAL);
            Choice.Wish meant = inPlace.resuming(wish);
            Chosen backup = finder.choose(at, guest, meant);
            if (meant.id() == null
                    && finder.isOfEarlierGuest(guest, backup.choice().id())) {
                throw Failure.failed(
                        "%s has no such backup of its own. To give it the data of the removed guest, add --backup %s"
                                .formatted(guest, backup.shortId()));
            }
            return inPlace.run(backup, check);
        }
    }

    /**
     * Brings back guests that the cluster lacks, and starts them. Returns those that failed.
     *
     * @param guest null for all guests of the target but those of {@code except}
     * @param confirm gets the names of the old clusters, and throws unless they are gone
     */
    public List<String> missing(
            String guest,
            List<String> except,
            List<String> assignments,
            Consumer<List<String>> confirm,
            DisasterRestores.Results results)
            throws BackupException, IOException, InterruptedException {
        RestoreSite site = site(guest, node);
        try (BackupTargetAccess at = finder.open(guest)) {
            String target = at.target().name();
            if (!TargetFile.namesOn(new NodeFolder(site.node().volumes().getParent()))
                    .contains(target)) {
                context.say("warning: node " + site.node().name() + " has no target " + target
                        + ", so backups cannot go on. Run './holdfast backup target set FILE'");
            }
            DisasterRestores restores = new DisasterRestores(
                    new DisasterRestore(site, target, assignments),
                    results,
                    (name, taken) -> guest == null ? finder.chooseIn(at, name, taken) : finder.choose(at, name, taken),
                    confirm);
            if (guest == null) {
                return restores.all(allBut(except, at), wish, check);
            }
            restores.one(guest, wish, check);
            return List.of();
        }
    }

    private static List<String> allBut(List<String> except, BackupTargetAccess at)
            throws BackupException, InterruptedException {
        List<String> guests = BackupFinder.guestsAt(at);
        if (guests.isEmpty()) {
            throw Failure.badInput("the target " + at.target().name() + " has no backups");
        }
        for (String name : except) {
            if (!guests.contains(name)) {
                throw Failure.badInput("--except " + name + ": the target has " + String.join(", ", guests));
            }
        }
        return guests.stream().filter(name -> !except.contains(name)).toList();
    }

    private RestoreSite site(String guest, String named) {
        finder.readLog(context.access(), guest);
        TargetNode here = TargetNode.find(context.data(), named);
        RestoreCluster cluster = new LoggedCluster(
                context, new StateReader(context.access()), context.operator(), new FirstStart(context, here));
        return new RestoreSite(
                cluster, context.config(), here, context.progress(), BackupFiles.fetcher(context.progress()));
    }

    /** Null where this machine has one node only. */
    private String nodeWithData(GuestState present) throws IOException {
        if (present == null
                || present.lastWriter() == null
                || !(context.config().reach() instanceof Net)) {
            return null;
        }
        for (String each : context.config().nodesForGuests()) {
            if (InPlace.isUnfinished(TargetNode.find(context.data(), each), present)) {
                return each;
            }
        }
        return present.lastWriter().node();
    }
}
