package dev.holdfast.cli.backup;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.archive.Archive;
import dev.holdfast.core.backup.Backup;
import dev.holdfast.operations.backup.BackupTargetAccess;
import dev.holdfast.operations.restore.Choice;
import dev.holdfast.operations.restore.Chosen;
import dev.holdfast.operations.restore.PathInBackup;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.backup.BackupText;
import dev.holdfast.view.output.Fields;
import dev.holdfast.view.output.Listing;
import dev.holdfast.view.output.Size;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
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
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./holdfast backup ls shop-db data",
            "  ./holdfast backup ls office /etc --disk system.raw        inside a machine's disk",
            "  ./holdfast backup ls --from vault.yaml                    the guests at a target",
            "  ./holdfast backup ls shop-db --backups --from vault.yaml  the backups of one",
        })
final class BackupLs extends BackupReading {

    private static final int MOST = 200_000;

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

    /** What a tool does not say is null. */
    private record Name(String path, String kind, Long bytes, Integer mode, Instant modified) {

        String octalMode() {
            return mode == null ? null : "%04o".formatted(mode & 07777);
        }
    }

    @Override
    public Integer call() {
        PathInBackup wanted = PathInBackup.of(path);
        if (disk.isGiven() && recursive) {
            throw Failure.badInput("--recursive does not work with --disk. List one folder at a time");
        }
        try (BackupTargetAccess at = openToRead(guest)) {
            if (guest == null) {
                screen().list(
                                new Listing<String>(name -> Fields.of("guest", name)).column("GUEST", name -> name),
                                attempt(() -> guestsAt(at)));
            } else if (backups) {
                listBackups(attempt(() -> archive(at, repository(guest)).list()));
            } else {
                List<Name> names = attempt(() -> names(choose(at, guest, wish()), wanted));
                screen().list(
                                NAMES,
                                names.stream()
                                        .sorted(Comparator.comparing(Name::path))
                                        .toList());
            }
        }
        return ExitCode.OK;
    }

    private List<Name> names(Chosen backup, PathInBackup wanted)
            throws BackupException, IOException, InterruptedException {
        if (disk.isGiven()) {
            return disk.inside(backup, screen(), reader -> reader.list(wanted.names())).stream()
                    .map(each -> new Name(each.path(), each.kind(), each.bytes(), each.mode(), null))
                    .toList();
        }
        List<Name> names = new ArrayList<>();
        backup.archive().entries(backup.contents(), wanted.text(), recursive, each -> {
            if (names.size() == MOST) {
                throw Failure.failed("there are more than " + MOST
                        + " names. List a folder further down, or restore with --to FOLDER");
            }
            names.add(new Name(each.path(), each.kind(), each.bytes(), each.mode(), each.modified()));
        });
        return names;
    }

    private void listBackups(List<Archive.Listed> listed) {
        Set<String> onLog =
                known(guest).orElse(List.of()).stream().map(Choice.Known::id).collect(Collectors.toSet());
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
