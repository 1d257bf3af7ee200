package dev.holdfast.cli.backup;

import dev.holdfast.alerts.ReceiversFile;
import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.remote.Catalogue;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.backup.remote.TargetFile;
import dev.holdfast.cli.verb.Verb;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.core.backup.TargetFacts;
import dev.holdfast.operations.backup.BackupTargetAccess;
import dev.holdfast.operations.backup.BackupTargetNodes;
import dev.holdfast.operations.local.NodeHere;
import dev.holdfast.view.ExitCode;
import dev.holdfast.view.Failure;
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
            "Set up a place for backups on the nodes of this machine.",
            "Checks the file and the target, and prepares the target if it is empty.",
            "The file holds secrets, so it is not on the log: run the command on each machine. No node needs a restart.",
            "infra/examples/backup/vault.yaml explains the fields.",
        },
        footerHeading = "%nExamples:%n",
        footer = "  ./holdfast backup target set vault.yaml")
final class BackupTargetSet extends Verb {

    private static final String KEEP =
            "Keep this password outside the cluster. Without it nobody can read the backups, you included.";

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
        Target target = read();
        ClusterConfig config = config();
        Path folders = isAnywhere() || NodeHere.find().isEmpty() ? data() : NodeHere.FOLDERS;
        BackupTargetNodes nodes =
                new BackupTargetNodes(ReceiversFile.onThisMachine(config, new ClusterFolder(folders)).values().stream()
                        .map(ReceiversFile::node)
                        .toList());
        List<Target> before = nodes.installed().stream()
                .filter(each -> each.target() != null && each.name().equals(target.name()))
                .map(BackupTargetNodes.Installed::target)
                .toList();
        try (BackupTargetAccess access = BackupTargetAccess.of(target)) {
            TargetFacts facts = BackupTargetReport.reach(access, screen());
            boolean created = prepare(access, before);
            BackupTargetReport report = BackupTargetReport.of(access, facts, screen());
            nodes.install(target);
            List<String> elsewhere = config.nodes().stream()
                    .filter(node -> !nodes.names().contains(node))
                    .toList();
            screen().result(
                            report.text(Instant.now()) + "\n" + installation(target, nodes, elsewhere),
                            report.fields()
                                    .and("created", created)
                                    .and("installed", nodes.names())
                                    .and("elsewhere", elsewhere));
            return ExitCode.OK;
        }
    }

    private Target read() {
        try {
            return TargetFile.read(file, name);
        } catch (BackupException mistake) {
            throw Failure.badInput(mistake.getMessage());
        }
    }

    /** Returns whether the catalogue was made. */
    private boolean prepare(BackupTargetAccess access, List<Target> before) {
        Target target = access.target();
        Catalogue catalogue = new Catalogue(target.with(BackupTargetReport.BRIEF), access.work());
        boolean isEmpty = !access.call(catalogue::exists);
        if (!isEmpty) {
            access.call(catalogue::guests);
        }
        if (!force && isEmpty && before.stream().anyMatch(old -> old.place().equals(target.place()))) {
            throw Failure.failed(
                    "target " + target + " was set up before, but is empty now. Check that its disk is mounted."
                            + " If its backups are lost for good, repeat the command with --force");
        }
        if (!force && before.stream().anyMatch(old -> !old.password().equals(target.password()))) {
            throw Failure.failed(
                    "target " + target + " is installed with another password, which older backups may need."
                            + " Keep a copy of backup/targets/" + target
                            + ".yaml from a node's folder, then repeat the command with --force");
        }
        if (isEmpty) {
            screen().progress("The target is empty. Preparing it ...");
        }
        boolean created = isEmpty && access.call(catalogue::create);
        if (created) {
            screen().progress(KEEP);
        }
        return created;
    }

    private static String installation(Target target, BackupTargetNodes nodes, List<String> elsewhere) {
        String done = nodes.folders().isEmpty()
                ? "No node's folder is on this machine."
                : "Installed on " + String.join(", ", nodes.names()) + ". A copy of "
                        + TargetFile.path(nodes.folders().getFirst(), target.name()) + " is all that a restore needs.";
        String rest = elsewhere.isEmpty()
                ? ""
                : "\nUnless it is done already, run the same command on " + String.join(", ", elsewhere) + ".";
        return done + rest + "\nTo back a guest up, add to its file: backup: {to: " + target + "}";
    }
}
