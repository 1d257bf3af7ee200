package dev.holdfast.operations.doctor;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.remote.TargetFile;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.core.guest.BackupPolicy;
import dev.holdfast.core.state.ClusterState;
import dev.holdfast.host.process.SearchPath;
import dev.holdfast.view.backup.TargetRoom;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** What backups need on this machine, and the space at their targets. No target is contacted. */
final class BackupChecks {

    private static final int FEW_WEEKS = 4;

    private BackupChecks() {}

    /** Nothing unless a guest has {@code backup:} and a node's folder is here. */
    static List<Check> onThisMachine(ClusterState state, List<String> nodes, ClusterFolder folder) {
        List<BackupPolicy> policies = state.guests().values().stream()
                .map(guest -> guest.spec().backup())
                .filter(Objects::nonNull)
                .toList();
        List<NodeFolder> here = nodes.stream()
                .map(folder::node)
                .filter(node -> Files.isDirectory(node.volumes()))
                .toList();
        return of(policies, here, SearchPath.inherited());
    }

    /** @param path the folders in which programs are looked for */
    static List<Check> of(List<BackupPolicy> policies, List<NodeFolder> here, String path) {
        List<Check> checks = new ArrayList<>();
        if (policies.isEmpty() || here.isEmpty()) {
            return checks;
        }
        String where = here.size() == 1 ? name(here.getFirst()) : Check.CLUSTER;
        checks.add(program("restic", "restic", where, path, "makes no backups"));
        if (policies.stream().anyMatch(policy -> policy.prove() != null)) {
            checks.add(program("bubblewrap", "bwrap", where, path, "proves no backups"));
            checks.add(program("iproute2", "ip", where, path, "proves no backups"));
        }
        policies.stream()
                .map(BackupPolicy::to)
                .distinct()
                .sorted()
                .forEach(target -> here.forEach(node -> checks.add(file(node, target))));
        return checks;
    }

    private static Check program(String name, String program, String where, String path, String without) {
        Optional<Path> found = SearchPath.of(path).find(program);
        return found.map(file -> Check.ok(name, where, file.toString(), "installed"))
                .orElseGet(() -> Check.warn(
                        name,
                        where,
                        program + " is not installed, so this host " + without,
                        "installed",
                        "run 'apt-get install " + name + "'"));
    }

    private static Check file(NodeFolder node, String target) {
        String limit = "installed on every node";
        if (Files.notExists(TargetFile.path(node, target))) {
            return Check.warn(
                    "backup-target",
                    name(node),
                    "the file of target " + target + " is missing",
                    limit,
                    "run './holdfast backup target set FILE --name " + target + "' on this host");
        }
        try {
            TargetFile.ofNode(node, target);
            return Check.ok("backup-target", name(node), "the file of target " + target + " is installed", limit);
        } catch (BackupException unusable) {
            return Check.warn(
                    "backup-target",
                    name(node),
                    unusable.getMessage(),
                    limit,
                    "install it again with './holdfast backup target set FILE --name " + target + "'");
        }
    }

    private static String name(NodeFolder node) {
        return node.root().getFileName().toString();
    }

    /** A forecast that leaves out thinning is a note at most. */
    static Check room(TargetRoom room) {
        String measured = ("target " + room.target() + ": " + room.space() + ". " + room.forecast())
                .strip()
                .replaceFirst("\\.$", "");
        boolean isShort = room.weeks() != null && room.weeks() < FEW_WEEKS;
        String advice = isShort ? "run './holdfast backup thin' at the target, or give it more space" : "";
        return Check.note("backup-space", Check.CLUSTER, measured, room.notesNoSpace() ? TargetRoom.REMEDY : advice);
    }
}
