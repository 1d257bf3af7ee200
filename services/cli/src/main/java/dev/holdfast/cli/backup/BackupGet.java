package dev.holdfast.cli.backup;

import dev.holdfast.operations.backup.BackupTargetAccess;
import dev.holdfast.operations.restore.BackupFiles;
import dev.holdfast.operations.restore.BackupFinder;
import dev.holdfast.operations.restore.Chosen;
import dev.holdfast.operations.restore.PathInBackup;
import dev.holdfast.operations.restore.RestoredFile;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Size;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Fetches one file from a backup. */
@Command(
        name = "get",
        description = {
            "Get one file from a backup.",
            "It follows no link. The file gets mode 600, and its name only when it is whole. See docs/restoring.md.",
        },
        footer = {
            "  ./holdfast backup get shop-db data/postgresql.conf",
            "  ./holdfast backup get shop-db data/pg_hba.conf --before 48h --to old.conf",
            "  ./holdfast backup get office /etc/fstab --disk system.raw --partition 2",
        })
final class BackupGet extends BackupReading {

    @Parameters(index = "0", paramLabel = "GUEST", description = "The guest whose backup it is.")
    private String guest;

    @Parameters(
            index = "1",
            paramLabel = "PATH",
            description = "The file, from the top of the volume or of the disk's file system.")
    private String path;

    @Option(
            names = "--to",
            paramLabel = "FILE",
            description = "The file to write. Default: its name, in the current folder")
    private Path to;

    @Option(names = "--force", description = "Overwrite that file if it exists.")
    private boolean force;

    @Mixin
    private DiskOptions disk;

    @Override
    public Integer call() {
        PathInBackup wanted = PathInBackup.of(path);
        if (wanted.names().isEmpty()) {
            throw Failure.badInput(
                    "name one file. For all of them use './holdfast backup restore " + guest + " --to FOLDER'");
        }
        Path written = (to == null ? Path.of(wanted.names().getLast()) : to).toAbsolutePath();
        RestoredFile file = new RestoredFile(written, force);
        BackupFiles files = new BackupFiles(disk.chosen(), progress());
        try (BackupTargetAccess at = openToRead(guest)) {
            Chosen backup = BackupFinder.attempt(() -> finder().choose(at, guest, wish()));
            long bytes = BackupFinder.attempt(() -> files.get(backup, wanted, file));
            screen().result(
                            "Wrote %s (%s) from %s."
                                    .formatted(PathInBackup.shown(written.toString()), Size.of(bytes), backup.named()),
                            backup.fields(guest)
                                    .and("path", wanted.text())
                                    .and("file", written.toString())
                                    .and("bytes", bytes));
        }
        return ExitCode.OK;
    }
}
