package dev.holdfast.cli.backup;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.backup.remote.Catalogue;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.core.backup.BackupFailure;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.guest.DurationText;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.core.state.GuestState;
import dev.holdfast.operations.backup.BackupRow;
import dev.holdfast.operations.backup.BackupTargetAccess;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.backup.BackupLedger;
import dev.holdfast.view.read.ClusterAccess;
import dev.holdfast.view.read.PresentState;
import dev.holdfast.view.read.StateReader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Each backup, as the log and the target know it. */
@Command(
        name = "list",
        description = {
            "List backups: age of the data, size, what each added, and when it was proven.",
            "It reads the log. If the target is installed on this machine, it also asks the target: backups that were thinned out "
                    + "are left out, and snapshots that the log does not know are marked.",
        },
        footerHeading = "%nExamples:%n",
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

    private boolean isAnyShown;

    @Override
    public Integer call() {
        Duration patience = DurationText.parse(wait)
                .filter(Duration::isPositive)
                .orElseThrow(() -> Failure.badInput("--wait '" + wait + "': must be a duration, for example 60s"));
        if (from != null && logOnly) {
            throw Failure.badInput("--from reads no log, and --log-only asks no target. Use one of them");
        }
        BackupTable table = new BackupTable(screen(), Instant.now(), this::ask, patience, all);
        try {
            if (from == null) {
                ofCluster(table);
            } else {
                try (BackupTargetAccess access = BackupTargetAccess.ofFile(from)) {
                    ofFile(table, access.target(), access.work());
                }
            }
            table.end();
            return ExitCode.OK;
        } catch (BackupException failed) {
            throw BackupTargetAccess.failure(failed);
        } catch (InterruptedException ending) {
            throw interrupted();
        }
    }

    private List<Archive.Listed> ask(String target, String name) throws BackupException, InterruptedException {
        if (logOnly) {
            throw new BackupException(BackupFailure.Kind.NOT_SET_UP, "--log-only is given");
        }
        try (BackupTargetAccess access = BackupTargetAccess.installed(data(), target)) {
            return new Archive(access.target(), name, access.work()).list();
        } catch (Failure notHere) {
            throw new BackupException(BackupFailure.Kind.NOT_SET_UP, notHere.getMessage());
        }
    }

    private void ofCluster(BackupTable table) {
        try (ClusterAccess access = access()) {
            ClusterState state =
                    new StateReader(access).read().map(PresentState::state).orElse(ClusterState.EMPTY);
            screen().progress("Reading the log...");
            BackupLedger.inParts(access, BackupLedger.Filter.of(guest), part -> show(part, state, table));
            if (isAnyShown) {
                return;
            }
            if (guest != null && !state.guests().containsKey(guest)) {
                throw Failure.badInput(
                        "no guest '" + guest + "' exists, or ever had a backup. './holdfast status' lists the guests");
            }
            screen().progress((guest == null ? "No guest has backups" : guest + " has no backups")
                    + ". To begin: './holdfast guest set " + (guest == null ? "GUEST" : guest) + " backup.to=TARGET'");
        }
    }

    private void show(BackupLedger part, ClusterState state, BackupTable table) {
        SortedSet<String> names = new TreeSet<>(part.guests());
        state.guests().values().stream()
                .filter(present -> present.spec().backup() != null)
                .map(GuestState::name)
                .filter(part::covers)
                .forEach(names::add);
        for (String name : names) {
            BackupPolicy policy = Optional.ofNullable(state.guests().get(name))
                    .map(present -> present.spec().backup())
                    .or(() -> part.policy(name))
                    .orElse(null);
            try {
                table.show(name, state.storage().names().storageName(name), part.backups(name), policy);
            } catch (InterruptedException ending) {
                throw interrupted();
            }
            isAnyShown = true;
        }
    }

    private void ofFile(BackupTable table, Target target, Path work) throws BackupException, InterruptedException {
        screen().progress(
                        "Asking " + target.name() + ". Sizes and proofs are on the cluster's log, and are not shown.");
        List<String> guests = new Catalogue(target, work).guests();
        if (guest != null && !guests.contains(guest)) {
            throw Failure.badInput(
                    target.name() + " has no backups of '" + guest + "'. Leave out the name to list all");
        }
        if (guests.isEmpty()) {
            screen().progress(target.name() + " has no backups.");
        }
        int unread = 0;
        for (String name : guest == null ? guests : List.of(guest)) {
            try {
                table.print(new Archive(target, name, work)
                        .list().stream()
                                .map(listed -> BackupRow.of(name, target.name(), listed, BackupRow.Known.TARGET_ALONE))
                                .toList());
            } catch (BackupException failed) {
                if (failed.kind() == BackupFailure.Kind.UNREACHABLE) {
                    throw failed;
                }
                // One damaged repository must not hide the others.
                screen().progress("WARNING: " + name + ": " + failed.getMessage());
                unread++;
            }
        }
        if (unread > 0) {
            throw Failure.failed("the backups of " + unread + (unread == 1 ? " guest" : " guests")
                    + " could not be listed: see above");
        }
    }

    private static Failure interrupted() {
        Thread.currentThread().interrupt();
        return Failure.failed("interrupted");
    }
}
