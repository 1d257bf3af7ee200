package dev.holdfast.cli.backup;

import dev.holdfast.cli.verb.Verb;
import dev.holdfast.operations.backup.BackupTargetAccess;
import dev.holdfast.operations.backup.BackupTargetNodes;
import dev.holdfast.operations.backup.BackupTargetReport;
import dev.holdfast.operations.backup.BackupTargetSetup;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Tries a target as a node uses it. */
@Command(
        name = "check",
        description = {
            "Check that a target answers, takes data and refuses to delete.",
            "Also shows its room. Ends with code 1 if a check fails, or if a node of this host has another file for it.",
        },
        footer = "  ./holdfast backup target check vault")
final class BackupTargetCheck extends Verb {

    @Parameters(paramLabel = "NAME", arity = "0..1", description = "An installed target. Default: the only one")
    private String name;

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description = "Check the target in this file instead. Needs no cluster.")
    private Path from;

    @Override
    public Integer call() {
        if (name != null && from != null) {
            throw Failure.badInput("give a target's name or --from, not both");
        }
        try (BackupTargetAccess access =
                from != null ? BackupTargetAccess.ofFile(from) : BackupTargetAccess.installed(data(), name)) {
            BackupTargetReport report = new BackupTargetSetup(progress()).check(access);
            List<String> others =
                    from != null ? List.of() : BackupTargetNodes.in(data()).without(access.target());
            String warning = others.isEmpty()
                    ? ""
                    : "\nWarning: its file is missing or different on " + String.join(", ", others)
                            + ". Run: ./holdfast backup target set FILE";
            boolean isWell = report.facts().refusesDeletion() && others.isEmpty();
            screen().result(
                            report.text(Instant.now()) + warning,
                            report.fields().and("differsOn", others).and("ok", isWell));
            return isWell ? ExitCode.OK : ExitCode.FAILED;
        }
    }
}
