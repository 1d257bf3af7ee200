package dev.holdfast.cli.backup;

import dev.holdfast.backup.archive.Archive;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.operations.backup.BackupTargetAccess;
import dev.holdfast.operations.restore.BackupFiles;
import dev.holdfast.operations.restore.BackupFiles.Name;
import dev.holdfast.operations.restore.BackupFinder;
import dev.holdfast.operations.restore.Choice;
import dev.holdfast.operations.restore.PathInBackup;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.backup.BackupText;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.Size;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists what a target holds: its guests, a guest's backups, or the files of one. */
@Command(
        name = "ls",
        description = {
            "List the files in a backup.",
            "Without GUEST it lists the guests that the target has. With --from it needs no cluster. See docs/restoring.md.",
        },
        footer = {
            "  ./holdfast backup ls shop-db data",
            "  ./holdfast backup ls office /etc --disk system.raw        inside a VM's disk",
            "  ./holdfast backup ls --from vault.yaml                    the guests at a target",
            "  ./holdfast backup ls shop-db --backups --from vault.yaml  the backups of one",
        })
final class BackupLs extends BackupReading {

    private static final Listing<Name> NAMES = new Listing<Name>(name -> Fields.of("path", name.path())
                    .and("kind", name.kind())
                    .and("bytes", name.bytes())
                    .and("mode", name.octalMode())
                    .and("modified", name.modified()))
            .column("KIND", Name::kind)
            .column("MODE", Name::octalMode)
            .column("SIZE", name -> name.bytes() != null && name.kind().equals("file") ? Size.of(name.bytes()) : null)
            .column("MODIFIED", name -> BackupText.time(name.modified()))
            .column("PATH", name -> PathInBackup.shown(name.path()));

    @Parameters(index = "0", arity = "0..1", paramLabel = "GUEST", description = "The guest whose backup it is.")
    private String guest;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "PATH",
            description = "A folder or file in it. Default: the top")
    private String path = "";

    @Option(
            names = {"-r", "--recursive"},
            description = "Also list what is in the folders below. Not with --disk.")
    private boolean recursive;

    @Option(names = "--backups", description = "List the guest's backups as the target has them, not files.")
    private boolean backups;

    @Mixin
    private DiskOptions disk;

    @Override
    public Integer call() {
        PathInBackup wanted = PathInBackup.of(path);
        BackupFiles files = new BackupFiles(disk.chosen(), progress());
        if (files.disk() != null && recursive) {
            throw Failure.badInput("--recursive does not work with --disk. List one folder at a time");
        }
        try (BackupTargetAccess at = openToRead(guest)) {
            if (guest == null) {
                screen().list(
                                new Listing<String>(name -> Fields.of("guest", name)).column("GUEST", name -> name),
                                BackupFinder.attempt(() -> BackupFinder.guestsAt(at)));
            } else if (backups) {
                listBackups(BackupFinder.attempt(() ->
                        BackupFinder.archive(at, finder().repository(guest)).list()));
            } else {
                screen().list(
                                NAMES,
                                BackupFinder.attempt(
                                        () -> files.list(finder().choose(at, guest, wish()), wanted, recursive)));
            }
        }
        return ExitCode.OK;
    }

    private void listBackups(List<Archive.Listed> listed) {
        Set<String> onLog = finder().known(guest).orElse(List.of()).stream()
                .map(Choice.Known::id)
                .collect(Collectors.toSet());
        if (!listed.stream().map(Archive.Listed::id).allMatch(onLog::contains)) {
            screen().progress(
                            "warning: only a log vouches for a backup. Whoever had a node's files could add one, with any time.");
        }
        screen().list(
                        new Listing<Archive.Listed>(each -> Fields.of("guest", guest)
                                        .and("id", each.id())
                                        .and("at", each.at())
                                        .and("dataAt", each.dataAt())
                                        .and("knownToLog", onLog.contains(each.id())))
                                .column("BACKUP", each -> Backup.shortId(each.id()))
                                .column("MADE", each -> BackupText.time(each.at()))
                                .column("DATA FROM", each -> BackupText.time(each.dataAt()))
                                .column("ON THE LOG", each -> onLog.contains(each.id()) ? "yes" : null),
                        listed);
    }
}
