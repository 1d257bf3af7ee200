package dev.holdfast.cli.backup;

import dev.holdfast.backup.thin.Thinned;
import dev.holdfast.backup.thin.Thinned.Outcome;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.operations.backup.TargetFolder;
import dev.holdfast.view.ExitCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes old backups at the target, which no node may do. */
@Command(
        name = "thin",
        description = {
            "At the target: remove the backups that are no longer to be kept.",
            "Each day, week and month within a guest's keep retains its newest proven backup, or else its first. The newest backup, "
                    + "the newest proven one and all of the last 24 hours always stay. Snapshots that the log does not know stay too.",
            "It asks the cluster which backups exist, or reads --known. Without either it removes nothing. "
                    + "The exit code is 1 if a guest was refused or failed.",
        },
        footer = {
            "  ./holdfast backup thin /srv/holdfast-backup --check",
            "  ./holdfast backup thin /srv/holdfast-backup --target vault.yaml --known backups.json",
        })
final class BackupThin extends Verb {

    @Parameters(paramLabel = "FOLDER", description = "The folder that the backup server serves")
    private Path folder;

    @Option(
            names = "--target",
            paramLabel = "FILE",
            defaultValue = "/etc/holdfast-backup/vault.yaml",
            description = "The target file. Only its password is used. Default: ${DEFAULT-VALUE}")
    private Path target;

    @Option(
            names = "--known",
            paramLabel = "FILE",
            description = "Read the output of 'backup list --all -o json' instead of asking the cluster")
    private Path known;

    @Option(names = "--check", description = "Only show what would stay and what would go")
    private boolean check;

    @Option(
            names = "--accept-shorter-keep",
            paramLabel = "GUEST",
            description = "Accept that this guest's keep is shorter than at the last run")
    private Set<String> acceptShorter = new HashSet<>();

    @Option(
            names = "--remove-unknown",
            paramLabel = "GUEST",
            description =
                    "Also remove this guest's snapshots that the log does not know, if they are older than 24 hours. "
                            + "Backups of an earlier cluster are among them: use --check first")
    private Set<String> removeUnknown = new HashSet<>();

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            defaultValue = "31m",
            description =
                    "How long to wait for locks. That of a killed backup expires after 30m. Default: ${DEFAULT-VALUE}")
    private Duration patience;

    @Option(
            names = "--state",
            paramLabel = "DIR",
            defaultValue = "/var/lib/holdfast-thin",
            description =
                    "Folder outside FOLDER for each guest's last keep and for work files. Default: ${DEFAULT-VALUE}")
    private Path state;

    @Override
    public Integer call() throws InterruptedException {
        TargetFolder.ThinOptions options =
                new TargetFolder.ThinOptions(target, state, check, acceptShorter, removeUnknown, patience);
        List<Thinned> results = new TargetFolder(folder, progress()).thin(options, known, this::access);
        new ThinnedText(screen()).print(results);
        boolean troubled =
                results.stream().anyMatch(it -> it.outcome() == Outcome.FAILED || it.outcome() == Outcome.REFUSED);
        return troubled ? ExitCode.FAILED : ExitCode.OK;
    }
}
