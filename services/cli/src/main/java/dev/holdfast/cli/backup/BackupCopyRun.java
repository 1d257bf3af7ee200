package dev.holdfast.cli.backup;

import dev.holdfast.backup.offsite.Copying;
import dev.holdfast.backup.offsite.Manifest;
import dev.holdfast.backup.remote.CopyLimits;
import dev.holdfast.backup.remote.CopyPlace;
import dev.holdfast.operations.ProgressListener;
import dev.holdfast.operations.backup.TargetFolder;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import dev.holdfast.view.backup.BackupText;
import dev.holdfast.view.output.Size;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Brings the off-site copy up to date. */
@Command(
        name = "run",
        description = {
            "Copy new backups off site, and extend the locks of those in use.",
            "What thinning removed leaves the copy when its lock has ended. What a damaged target has lost stays in the copy, "
                    + "and the exit code is 1. The nodes learn the result at their next backup. Run it from a timer.",
        },
        footer = "  ./holdfast backup copy run /srv/holdfast-backup")
final class BackupCopyRun extends BackupCopyVerb {

    @Parameters(paramLabel = "FOLDER", description = "The folder that the backup server serves")
    private Path folder;

    @Option(
            names = "--target",
            paramLabel = "FILE",
            defaultValue = "/etc/holdfast-backup/vault.yaml",
            description = "The target file. Only its password is used. Default: ${DEFAULT-VALUE}")
    private Path target;

    @Option(
            names = "--accept-loss",
            paramLabel = "GUEST",
            description =
                    "Let the backups that the target has lost of this guest leave the copy too, when their locks have ended")
    private Set<String> acceptLoss = new HashSet<>();

    @Option(
            names = "--accept-growth",
            description =
                    "Send all new backups, even if they are more than 100 GiB and more than half of the last copy")
    private boolean acceptGrowth;

    @Option(
            names = "--state",
            paramLabel = "DIR",
            defaultValue = "/var/lib/holdfast-copy",
            description = "Folder outside FOLDER for the list of what is copied. Default: ${DEFAULT-VALUE}")
    private Path state;

    @Override
    int call(CopyPlace place) throws InterruptedException {
        CopyLimits limits = place.limits().withLongRetries();
        CopyPlace limited = place.with(acceptGrowth ? limits.withAnyGrowth() : limits);
        Copying.Result result;
        try (ProgressListener.Transfer transfer = progress().transfer()) {
            result = new TargetFolder(folder, progress()).copy(limited, target, state, acceptLoss, transfer);
        }
        Manifest.Summary copy = result.copy();
        if (copy == null) {
            throw Failure.failed("no copy was made: " + String.join("; ", result.troubles()));
        }
        String lock = copy.lockedUntil() == null
                ? "It is not locked."
                : "It is locked until " + BackupText.time(copy.lockedUntil()) + ".";
        String text = "The copy at " + place + " holds " + contents(copy) + ". " + lock + " Sent "
                + Size.of(result.sentBytes()) + ", removed " + BackupText.count(result.removed(), "old file")
                + ".\nIts SHA-256 is " + copy.sha256() + ".";
        screen().result(
                        text
                                + result.troubles().stream()
                                        .map(trouble -> "\nProblem: " + trouble + ".")
                                        .collect(Collectors.joining()),
                        fields(copy)
                                .and("sentBytes", result.sentBytes())
                                .and("removed", result.removed())
                                .and("troubles", result.troubles()));
        return result.troubles().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }
}
