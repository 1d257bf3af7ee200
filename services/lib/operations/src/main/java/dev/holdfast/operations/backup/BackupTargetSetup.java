package dev.holdfast.operations.backup;

import dev.holdfast.alerts.ReceiversFile;
import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.remote.Catalogue;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.backup.remote.TargetFile;
import dev.holdfast.cluster.config.ClusterConfig;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.core.backup.TargetFacts;
import dev.holdfast.operations.alerts.SecretInstallation;
import dev.holdfast.view.Failure;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Checks a target, prepares it, and installs its file on the nodes of this machine. */
public record BackupTargetSetup(Consumer<String> progress) {

    private static final String KEEP =
            "Keep this password outside the cluster. Without it nobody can read the backups, you included.";

    /** Whether the target was empty and is prepared now, the nodes that have its file, and the other nodes. */
    public record Installed(
            BackupTargetReport report, boolean created, BackupTargetNodes nodes, List<String> elsewhere) {}

    /** @param name null for the one that the file gives */
    public static Target read(Path file, String name) {
        try {
            return TargetFile.read(file, name);
        } catch (BackupException mistake) {
            throw Failure.badInput(mistake.getMessage());
        }
    }

    /** @param force go on although the installed password differs, or the installed target is now empty */
    public Installed install(Target target, ClusterConfig config, ClusterFolder folder, boolean force) {
        BackupTargetNodes nodes = new BackupTargetNodes(ReceiversFile.onThisMachine(config, folder).values().stream()
                .map(ReceiversFile::node)
                .toList());
        List<Target> before = nodes.installed().stream()
                .filter(each -> each.target() != null && each.name().equals(target.name()))
                .map(BackupTargetNodes.Installed::target)
                .toList();
        try (BackupTargetAccess access = BackupTargetAccess.of(target)) {
            TargetFacts facts = BackupTargetReport.reach(access, progress);
            boolean created = prepare(access, before, force);
            BackupTargetReport report = BackupTargetReport.of(access, facts, progress);
            nodes.install(target);
            return new Installed(
                    report,
                    created,
                    nodes,
                    SecretInstallation.on(nodes.names(), config).elsewhere());
        }
    }

    /** Tries the target as a node uses it. */
    public BackupTargetReport check(BackupTargetAccess access) {
        return BackupTargetReport.of(access, BackupTargetReport.reach(access, progress), progress);
    }

    /** Makes a guest's lost repository anew, which no node does by itself. */
    public void renew(BackupTargetAccess access, String guest) {
        BackupTargetReport.reach(access, progress);
        Catalogue catalogue = new Catalogue(access.target().with(BackupTargetReport.BRIEF), access.work());
        if (!access.call(() -> catalogue.renew(guest))) {
            throw Failure.failed(
                    "target " + access.target() + " still has the repository of " + guest
                            + ". Nothing was changed. To give it up, move its folder away at the target and repeat this command");
        }
    }

    /** Returns whether the catalogue was made. */
    private boolean prepare(BackupTargetAccess access, List<Target> before, boolean force) {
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
            progress.accept("The target is empty. Preparing it ...");
        }
        boolean created = isEmpty && access.call(catalogue::create);
        if (created) {
            progress.accept(KEEP);
        }
        return created;
    }
}
