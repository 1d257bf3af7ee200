package dev.holdfast.cli.backup;

import dev.holdfast.backup.remote.Target;
import dev.holdfast.backup.remote.TargetFile;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.operations.backup.BackupTargetNodes;
import dev.holdfast.operations.backup.BackupTargetSetup;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks a target, and installs its file on this machine's nodes. */
@Command(
        name = "set",
        description = {
            "Set up a place for backups on the nodes of this host.",
            "Checks the file and the target, and prepares the target if it is empty.",
            "The file holds secrets, so it is not on the log: run the command on each host. No node needs a restart.",
            "infra/examples/backup/vault.yaml explains the fields.",
        },
        footer = "  ./holdfast backup target set vault.yaml")
final class BackupTargetSet extends Verb {

    @Parameters(paramLabel = "FILE", description = "Address and password of the target.")
    private Path file;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "What guests call it. Default: 'name' in the file, else the file's name")
    private String name;

    @Option(
            names = "--force",
            description = "Go on although the installed password differs, or the installed target is now empty.")
    private boolean force;

    @Override
    public Integer call() {
        Target target = BackupTargetSetup.read(file, name);
        BackupTargetSetup.Installed done =
                new BackupTargetSetup(progress()).install(target, config(), nodesHere(), force);
        return done(
                done.report().text(Instant.now()) + "\n" + installation(target, done.nodes(), done.elsewhere()),
                done.report()
                        .fields()
                        .and("created", done.created())
                        .and("installed", done.nodes().names())
                        .and("elsewhere", done.elsewhere()));
    }

    private static String installation(Target target, BackupTargetNodes nodes, List<String> elsewhere) {
        String done = nodes.folders().isEmpty()
                ? "No node's folder is on this host."
                : "Installed on " + String.join(", ", nodes.names()) + ". A copy of "
                        + TargetFile.path(nodes.folders().getFirst(), target.name()) + " is all that a restore needs.";
        String rest = elsewhere.isEmpty()
                ? ""
                : "\nUnless it is done already, run the same command on " + String.join(", ", elsewhere) + ".";
        return done + rest + "\nTo back a guest up, add to its file: backup: {to: " + target + "}";
    }
}
