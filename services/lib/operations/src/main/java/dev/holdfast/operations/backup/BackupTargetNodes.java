package dev.holdfast.operations.backup;

import dev.holdfast.backup.BackupException;
import dev.holdfast.backup.remote.RunOptions;
import dev.holdfast.backup.remote.Target;
import dev.holdfast.backup.remote.TargetFile;
import dev.holdfast.cluster.config.ClusterFolder;
import dev.holdfast.cluster.config.NodeFolder;
import dev.holdfast.operations.local.NodeHere;
import dev.holdfast.view.Failure;
import dev.holdfast.view.output.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The nodes that have their folders on this machine, and the targets that are installed on them. */
public record BackupTargetNodes(List<NodeFolder> folders) {

    /**
     * A target's file, and the nodes that have it with this content.
     *
     * @param target null if the file cannot be used
     * @param problem why not; null if it can
     */
    public record Installed(String name, Target target, String problem, List<String> nodes) {}

    /** Those in the cluster's folder. Without a cluster there, that of the package's unit. */
    public static BackupTargetNodes in(Path data) {
        List<NodeFolder> found = nodesIn(data);
        boolean isCluster = !found.isEmpty() || Files.exists(new ClusterFolder(data).clusterYaml());
        return new BackupTargetNodes(isCluster ? found : nodesIn(NodeHere.FOLDERS));
    }

    /** By name. */
    public List<Installed> installed() {
        Map<Installed, List<String>> nodes = new LinkedHashMap<>();
        for (NodeFolder folder : folders) {
            for (String name : TargetFile.namesOn(folder)) {
                nodes.computeIfAbsent(read(folder, name), _ -> new ArrayList<>())
                        .add(nameOf(folder));
            }
        }
        return nodes.entrySet().stream()
                .map(each -> new Installed(
                        each.getKey().name(),
                        each.getKey().target(),
                        each.getKey().problem(),
                        each.getValue()))
                .sorted(Comparator.comparing(Installed::name))
                .toList();
    }

    /** @param name null for the only one */
    Target target(String name) {
        List<Installed> all = installed();
        List<String> names = all.stream().map(Installed::name).distinct().toList();
        if (names.isEmpty()) {
            throw Failure.badInput("no backup target is set up on this host, or this user may not read it."
                    + " Name its file with --from FILE, or run: ./holdfast backup target set FILE");
        }
        List<Installed> named = all.stream()
                .filter(each -> name == null ? names.size() == 1 : each.name().equalsIgnoreCase(name))
                .toList();
        if (named.isEmpty()) {
            throw Failure.badInput(
                    (name == null ? "name one of the targets: " : "no target " + name + " on this host. Its targets: ")
                            + String.join(", ", names));
        }
        return named.stream()
                .map(Installed::target)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow(() -> Failure.failed(named.getFirst().problem()));
    }

    /** The nodes that lack this target, or have another file under its name. */
    public List<String> without(Target target) {
        Target asInstalled = target.with(RunOptions.NODE);
        return folders.stream()
                .filter(folder ->
                        !asInstalled.equals(read(folder, target.name()).target()))
                .map(BackupTargetNodes::nameOf)
                .toList();
    }

    public void install(Target target) {
        for (NodeFolder folder : folders) {
            try {
                TargetFile.install(folder, target);
            } catch (IOException unwritable) {
                throw Failure.failed("cannot write " + TargetFile.path(folder, target.name()) + ": "
                        + Reason.of(unwritable) + ". Repeat the command as the node's user");
            }
        }
    }

    public List<String> names() {
        return folders.stream().map(BackupTargetNodes::nameOf).toList();
    }

    private static Installed read(NodeFolder folder, String name) {
        try {
            return new Installed(name, TargetFile.ofNode(folder, name), null, List.of());
        } catch (BackupException unusable) {
            return new Installed(name, null, unusable.getMessage(), List.of());
        }
    }

    private static List<NodeFolder> nodesIn(Path data) {
        return Stream.ofNullable(data.toFile().listFiles())
                .flatMap(Arrays::stream)
                .sorted()
                .map(folder -> new NodeFolder(folder.toPath()))
                .filter(folder -> Files.exists(folder.nodeYaml()))
                .toList();
    }

    private static String nameOf(NodeFolder folder) {
        return folder.root().getFileName().toString();
    }
}
